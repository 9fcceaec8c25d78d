# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retry-storm-one-attempt
about: The same stall without retries. The server works off its backlog in vain, for twice as long as it stalled, and goodput is back.
seed: 1
duration: 35s
system:
  protocol: balancer
  nodes: { servers: 1, balancers: 0 }
  config:
    clients: { attemptTimeout: 1s, retries: { attempts: 1 } }
    recoverWithin: 20s
network: { latency: 100us }
workload: { clients: 4, rate: 700/s, work: { exponential: { mean: 1ms } }, timeout: 4s }
faults:
  - { at: 5s, for: 5s, pause: { target: s1 } }
expect: pass
