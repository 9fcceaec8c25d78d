# yaml-language-server: $schema=../../scenario.schema.json
name: services-registry-outage-cured
about: The faults of registry-outage, with the pull policy IfNotPresent. Containers start from the image on their host.
seed: 1
duration: 3m
system:
  protocol: services
  nodes: 4
  config:
    services:
      web:
        replicas: 4
        # Only a new image needs the registry.
        imagePullPolicy: IfNotPresent
        resources: { limits: { cpu: 1 } }
        threads: 2
        queue: 10
        startupTime: 1s
        readinessProbe: { periodSeconds: 1 }
        preStop: 3s
        strategy: { rollingUpdate: { maxUnavailable: 50% } }
        # The load is 2.5 cores: three pods can carry it, and two cannot.
        endpoints: { page: { cpu: 125ms } }
    ingress: { edges: { web: { policy: round-robin } } }
workload: { clients: 2, rate: 20/s, timeout: 3s }
faults:
  - { at: 10s, for: 160s, crash: { target: image-registry } }
  - { at: 20s, for: 1s, kill: { target: web-1 } }
  - { at: 60s, rollout: { target: web, restart: true } }
checks: [services, { availability: { atLeast: 97% } }]
# The ingress does not retry. ingress-nginx would hide most of the few requests that the kill loses.
diagnostics: { ignore: [services/ingress-retries] }
expect: pass
