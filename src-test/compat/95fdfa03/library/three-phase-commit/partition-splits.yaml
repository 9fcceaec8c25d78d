# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-partition-splits
about: The network partitions between phases 1 and 2. One side has received the pre-commit and commits. The other has not, suspects all other nodes, and aborts.
seed: 1
duration: 1s
system: { protocol: three-phase-commit, nodes: 3 }
operations:
  - { at: 100ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { at: 104ms, for: 800ms, partition: [[n1, n2, c1], [n3]] }
expect: { violation: three-phase-commit/one-outcome }
