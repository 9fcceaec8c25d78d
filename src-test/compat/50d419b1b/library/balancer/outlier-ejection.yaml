# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-outlier-ejection
about: One of five servers passes its health checks but fails most requests. Only outlier detection notices, and each ejection lasts longer than the previous one.
seed: 1
duration: 20s
system:
  protocol: balancer
  nodes: 5
  config:
    errors: { s1: 80% }
    health:
      check: { interval: 1s }
      outliers: { consecutiveErrors: 5, interval: 1s, baseEjectionTime: 2s }
network: { latency: 100us }
workload: { clients: 4, rate: 200/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
checks:
  - balancer
  - { availability: { atLeast: 98% } }
  - { facts: { Ejected: ">= 3" } }
  - { facts: { Ejected: "<= 5" } } # ejections of a constant 2s would be more frequent
  - { outcomes: { failed: ">= 10" } } # the errors before each ejection
expect: pass
