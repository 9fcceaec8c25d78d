# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-circuit-breaker
about: All servers are ten times slower for six seconds. The circuit breaker fails requests immediately, so no backlog outlasts the fault.
seed: 1
duration: 15s
system:
  protocol: balancer
  nodes: 3
  config:
    balancers: { attemptTimeout: 300ms, breaker: { window: 50, openFor: 1s } }
    recoverWithin: 2s
network: { latency: 100us }
workload: { clients: 4, rate: 220/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 3s, for: 6s, slow: { target: servers, factor: 10x } }
checks:
  - balancer
  - { outcomes: { failed: ">= 20%" } } # the price: requests that the open breaker fails
  - { availability: { atLeast: 40% } }
  - { timeToRecover: "< 8s" } # within two seconds of the end of the fault
expect: pass
