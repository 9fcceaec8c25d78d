# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retry-storm-queue-cap
about: The same stall with a queue of 500. Whatever the server accepts it answers within the timeout, and rejecting is cheap.
seed: 1
duration: 35s
system:
  protocol: balancer
  nodes: { servers: 1, balancers: 0 }
  config:
    clients: { attemptTimeout: 1s, retries: { attempts: 3 } }
    queue: 500
    recoverWithin: 5s
network: { latency: 100us }
workload: { clients: 4, rate: 700/s, work: { exponential: { mean: 1ms } }, timeout: 4s }
faults:
  - { at: 5s, for: 5s, pause: { target: s1 } }
expect: pass
