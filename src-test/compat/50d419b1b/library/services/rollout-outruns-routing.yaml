# yaml-language-server: $schema=../../scenario.schema.json
name: services-rollout-outruns-routing
about: A rollout stops each old pod three seconds before the ingress stops routing to it. Requests fail although maxUnavailable is 0.
seed: 1
duration: 60s
system:
  protocol: services
  nodes: 3
  config:
    services:
      api:
        replicas: 4
        startupTime: 5s
        readinessProbe: { periodSeconds: 2 }
        strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
        # SIGTERM arrives at once, and the process refuses new requests.
        preStop: 0s
    cluster: { endpointPropagation: 3s }
workload: { clients: 2, rate: 40/s, timeout: 2s }
faults:
  - { at: 10s, rollout: { target: api } }
checks: [services, { availability: { atLeast: 100% } }]
# The ingress does not retry. ingress-nginx retries a refused connection by default, and would lose fewer requests.
diagnostics: { ignore: [services/ingress-retries] }
expect: { violation: availability }
