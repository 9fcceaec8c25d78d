# yaml-language-server: $schema=../../scenario.schema.json
name: services-registry-outage
about: A container dies while the image registry is unreachable, and cannot restart. A redeploy removes a healthy pod too, and the rest are overloaded.
seed: 1
duration: 3m
system:
  protocol: services
  nodes: 4
  config:
    services:
      web:
        replicas: 4
        # Every start of a container needs the registry.
        imagePullPolicy: Always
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
# The readiness probe does not share the threads of requests, so overloaded pods stay ready.
diagnostics: { ignore: [services/probe-threads] }
expect: { violation: availability }
