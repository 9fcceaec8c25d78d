# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retry-storm-drop-expired
about: The stall of retry-storm, at a server that drops expired requests. Deadlines do not count the stall, so it wastes one more second on old requests, drops the rest, and the retries subside.
seed: 1
duration: 35s
system:
  protocol: balancer
  nodes: { servers: 1, balancers: 0 }
  config:
    clients: { attemptTimeout: 1s, retries: { attempts: 3 }, deadlineMargin: 10ms }
    queuePolicy: drop-expired
    recoverWithin: 5s
network: { latency: 100us }
workload: { clients: 4, rate: 700/s, work: { exponential: { mean: 1ms } }, timeout: 4s }
faults:
  - { at: 5s, for: 5s, pause: { target: s1 } }
checks:
  - balancer
  - { outcomes: { timedOut: ">= 5%" } } # the requests of the stall
  - { availability: { atLeast: 85% } }
  - { executedTwice: "<= 300" }
# The stall of the only server is the subject.
diagnostics: { ignore: [faults/beyond-budget] }
expect: pass
