# yaml-language-server: $schema=../../scenario.schema.json
name: services-retries-sustain-congestion-cured
about: The stall of retries-sustain-congestion, with a retry budget of 10%. The load stays below capacity, so the backlog shrinks.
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
            retries: { attempts: 3 }
            # Retries add at most a tenth to the load.
            budget: { share: 10% }
      backend:
        # The capacity is 50 requests a second.
        resources: { limits: { cpu: 1 } }
        threads: 4
        endpoints: { read: { cpu: 20ms } }
    recoverWithin: 50s
workload: { clients: 2, rate: 30/s, timeout: 4s }
faults:
  - { at: 10s, for: 10s, pause: { target: backend } }
checks: [services, { availability: { atLeast: 60% } }, { timeToRecover: "< 55s" }]
expect: pass
