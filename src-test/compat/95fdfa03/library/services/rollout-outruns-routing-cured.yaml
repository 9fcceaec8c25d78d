# yaml-language-server: $schema=../../scenario.schema.json
name: services-rollout-outruns-routing-cured
about: The rollout of rollout-outruns-routing, with a preStop hook that outlasts the propagation of the endpoints. No request fails.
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
        # The pod serves until no ingress routes to it.
        preStop: 5s
    cluster: { endpointPropagation: 3s }
workload: { clients: 2, rate: 40/s, timeout: 2s }
faults:
  - { at: 10s, rollout: { target: api } }
checks: [services, { availability: { atLeast: 100% } }]
expect: pass
