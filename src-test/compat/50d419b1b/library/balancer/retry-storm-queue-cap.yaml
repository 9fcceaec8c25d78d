# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retry-storm-queue-cap
about: The stall of retry-storm, with the queue limited to 500. The server rejects the rest of the backlog at no cost, so only half a second of work is wasted on expired requests.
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
checks:
  - balancer
  - { outcomes: { timedOut: ">= 5%" } } # the requests of the stall
  - { availability: { atLeast: 80% } }
# The stall of the only server is the subject.
diagnostics: { ignore: [faults/beyond-budget] }
expect: pass
