# yaml-language-server: $schema=../../scenario.schema.json
name: counter-partition
about: A replicated counter stays exact through a partition, and the clients beside the minority pay for that. Compare it with kind g-counter.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 5 }
workload: { service: counters, clients: 6, rate: 100/s, keys: { count: 1 } }
faults:
  - { at: 3s, for: 4s, partition: [[n1, n2, c1, c2, c3], [n3, n4, n5, c4, c5, c6]] }
expect: pass
