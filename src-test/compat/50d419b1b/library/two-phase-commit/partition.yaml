# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-partition
about: Participants are partitioned from the coordinator for a while. Those that voted wait for its decision, and no transaction is partially applied.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 5 }
workload: { service: txn, clients: 5, rate: 100/s, open: unlimited }
faults:
  # The partition begins between a vote and its decision.
  - { on: { fact: VotedYes, node: n4, nth: 200 }, for: 3s, partition: [[n4, n5], [n1, n2, n3, c1, c2, c3, c4, c5]] }
checks:
  - linearizable
  - two-phase-commit
  - { figure: { longestInDoubt: "> 2.5s" } }
# Two-phase commit gives up availability in a partition, which is the point.
diagnostics: { ignore: [faults/beyond-budget] }
expect: pass
