# yaml-language-server: $schema=../../scenario.schema.json
name: services-readiness-on-dependency
about: The readiness probe calls a cache that requests can do without. The cache stalls, and all pods leave the endpoints.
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
          # Every pod tests the same cache, so all fail together.
          health: { calls: [cache] }
        edges: { cache: { timeout: 20ms } }
      cache: {}
    ingress: { routes: { api/order: 100% } }
workload: { clients: 2, rate: 20/s, timeout: 2s }
faults:
  - { at: 20s, for: 80s, pause: { target: cache } }
checks: [services, { availability: { atLeast: 99% } }]
expect: { violation: availability }
