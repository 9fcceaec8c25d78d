# yaml-language-server: $schema=../../scenario.schema.json
name: services-readiness-on-dependency-cured
about: The stalled cache of readiness-on-dependency, with a readiness probe that tests only its own pod. Requests are slower, and none fails.
seed: 1
duration: 2m
system:
  protocol: services
  nodes: 3
  config:
    services:
      api:
        replicas: 4
        readinessProbe: { endpoint: health }
        endpoints:
          order: { calls: [{ call: cache, optional: true }] }
          # The probe makes no calls.
          health: {}
        edges: { cache: { timeout: 20ms } }
      cache: {}
    ingress: { routes: { api/order: 100% } }
workload: { clients: 2, rate: 20/s, timeout: 2s }
faults:
  - { at: 20s, for: 80s, pause: { target: cache } }
checks: [services, { availability: { atLeast: 99% } }]
expect: pass
