# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-sticky-sessions
about: Each client has a session that takes 100ms to load, and one of four servers keeps crashing. Sticky sessions leave it once; hashed sessions return to it each time.
seed: 1
duration: 15s
system:
  protocol: balancer
  nodes: 4
  config:
    policy: sticky
    workers: 8
    cache: { size: 100, missPenalty: 100ms }
    health: { check: { interval: 100ms } }
network: { latency: 100us }
workload: { clients: 100, rate: 300/s, work: 5ms }
faults:
  - { at: 3s, for: 2s, crash: { target: s1 } }
  - { at: 7s, for: 2s, crash: { target: s1 } }
  - { at: 11s, for: 2s, crash: { target: s1 } }
measure: { from: 2s }
checks:
  - balancer
  - { latency: { p95: "< 7ms" } }
  - { latency: { mean: "< 19ms" } } # hashed sessions would time out and be loaded again after every crash
expect: pass
