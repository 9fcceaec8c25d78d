# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-draining
about: A rolling restart that loses no request. Each server is drained, restarted and added again.
seed: 1
duration: 13s
system:
  protocol: balancer
  nodes: 3
  config:
    health: { check: { interval: 250ms }, drain: {} }
network: { latency: 100us }
workload: { clients: 4, rate: 120/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 1s, remove: { target: s1 } }
  - { at: 2s, for: 1s, crash: { target: s1 } }
  - { at: 3s, add: { target: s1 } }
  - { at: 5s, remove: { target: s2 } }
  - { at: 6s, for: 1s, crash: { target: s2 } }
  - { at: 7s, add: { target: s2 } }
  - { at: 9s, remove: { target: s3 } }
  - { at: 10s, for: 1s, crash: { target: s3 } }
  - { at: 11s, add: { target: s3 } }
checks:
  - balancer
  - { availability: { atLeast: 100% } }
  - { facts: { FoundDraining: ">= 3" } }
expect: pass
