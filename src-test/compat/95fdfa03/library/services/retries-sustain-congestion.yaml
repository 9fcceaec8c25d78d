# yaml-language-server: $schema=../../scenario.schema.json
name: services-retries-sustain-congestion
about: A backend at 60% load stalls for ten seconds. Its callers' retries triple the load, every response arrives too late, and goodput never recovers.
seed: 1
duration: 2m
system:
  protocol: services
  nodes: 3
  config:
    services:
      api:
        replicas: 3
        endpoints: { get: { calls: [backend] } }
        edges:
          backend:
            attemptTimeout: 1s
            # Three attempts make 90 a second.
            retries: { attempts: 3 }
      backend:
        # The capacity is 50 requests a second.
        resources: { limits: { cpu: 1 } }
        threads: 4
        endpoints: { read: { cpu: 20ms } }
    recoverWithin: 50s
workload: { clients: 2, rate: 30/s, timeout: 4s }
faults:
  - { at: 10s, for: 10s, pause: { target: backend } }
checks: [services]
expect: { violation: liveness }
