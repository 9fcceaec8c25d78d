# yaml-language-server: $schema=../../scenario.schema.json
name: counter-partition
about: A replicated counter stays exact during a partition, but is unavailable to clients on the minority side. Compare it with kind g-counter.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 5 }
workload: { service: counters, clients: 6, rate: 100/s, open: unlimited, keys: { count: 1 } }
faults:
  - { at: 3s, for: 4s, partition: [[n1, n2, c1, c2, c3], [n3, n4, n5, c4, c5, c6]] }
expect: pass
