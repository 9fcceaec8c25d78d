# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-partition
about: Participants cannot hear the coordinator for a while. Those that voted wait for its decision; nothing is half done.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 5 }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { at: 5s, for: 3s, partition: [[n4, n5], [n1, n2, n3, c1, c2, c3, c4, c5]] }
expect: pass
