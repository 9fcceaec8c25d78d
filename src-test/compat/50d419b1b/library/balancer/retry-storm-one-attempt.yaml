# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retry-storm-one-attempt
about: The stall of retry-storm, without retries. The server wastes twice the length of the stall on expired requests, and then goodput recovers.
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
checks:
  - balancer
  - { timeToRecover: "< 19s" } # the stall, and about twice its length
  - { availability: { atLeast: 50% } }
# The stall of the only server is the subject.
diagnostics: { ignore: [faults/beyond-budget] }
expect: pass
