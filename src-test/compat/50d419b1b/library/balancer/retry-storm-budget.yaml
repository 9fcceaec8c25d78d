# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retry-storm-budget
about: The stall of retry-storm, with a retry budget of 10% of the requests. The load stays below capacity, so the backlog shrinks.
seed: 1
duration: 35s
system:
  protocol: balancer
  nodes: { servers: 1, balancers: 0 }
  config:
    clients: { attemptTimeout: 1s, retries: { attempts: 3 }, budget: { share: 10% } }
    recoverWithin: 20s
network: { latency: 100us }
workload: { clients: 4, rate: 700/s, work: { exponential: { mean: 1ms } }, timeout: 4s }
faults:
  - { at: 5s, for: 5s, pause: { target: s1 } }
checks:
  - balancer
  - { timeToRecover: "< 25s" }
  - { availability: { atLeast: 35% } }
  - { executedTwice: "<= 2000" } # the server still executes attempts that have timed out
  - { facts: { Repeated: ">= 1000" } } # the retries that the budget allows
# The stall of the only server is the subject.
diagnostics: { ignore: [faults/beyond-budget] }
expect: pass
