# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-keys-move
about: One of ten caching servers crashes. On a hash ring only its own keys move; with the modulo policy nine in ten do, and every cache goes cold at once.
seed: 1
duration: 12s
system:
  protocol: balancer
  nodes: 10
  config:
    policy: ring
    workers: 2
    cache: { size: 150, missPenalty: 40ms }
    health: { check: { interval: 100ms } }
network: { latency: 100us }
workload: { clients: 4, rate: 800/s, mix: { lookup: 100% }, keys: { count: 800 }, work: 2ms }
faults:
  - { at: 8s, crash: { target: s1 } }
measure: { from: 6s }
checks: [balancer, { latency: { p99: "< 60ms" } }]
expect: pass
