# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-partition-splits
about: A partition between phase 1 and phase 2. One side has heard that all voted for the transaction, and commits. The other has not, takes everybody else for dead, and aborts.
seed: 1
duration: 1s
system: { protocol: three-phase-commit, nodes: 3 }
operations:
  - { at: 100ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { at: 104ms, for: 800ms, partition: [[n1, n2, c1], [n3]] }
expect: { violation: three-phase-commit/one-outcome }
