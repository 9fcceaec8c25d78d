# yaml-language-server: $schema=../../scenario.schema.json
name: counter-g-counter
about: Both sides of a partition keep counting, and each reads too low a value. After it heals, gossip merges the counts and no increment is lost.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 5, config: { kind: g-counter } }
workload: { service: counters, clients: 6, rate: 100/s, keys: { count: 1 } }
faults:
  - { at: 3s, for: 4s, partition: [[n1, n2, c1, c2, c3], [n3, n4, n5, c4, c5, c6]] }
checks: [counter, { outcomes: { succeeded: ">= 95%" } }]
expect: pass
