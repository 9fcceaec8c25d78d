# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retry-storm
about: A server at 70% load stalls for five seconds. Retries triple the load, every response arrives too late, and goodput never recovers.
seed: 1
duration: 35s
system:
  protocol: balancer
  nodes: { servers: 1, balancers: 0 }
  config:
    clients: { attemptTimeout: 1s, retries: { attempts: 3 } }
    recoverWithin: 20s
network: { latency: 100us }
workload: { clients: 4, rate: 700/s, work: { exponential: { mean: 1ms } }, timeout: 4s }
faults:
  - { at: 5s, for: 5s, pause: { target: s1 } }
fuzz: { keep: [system, network, workload, faults] }
# The stall of the only server is the subject.
diagnostics: { ignore: [faults/beyond-budget] }
expect: { violation: liveness }
