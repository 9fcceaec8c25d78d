# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-participant-dies-prepared
about: A participant crashes after voting. It restarts in doubt, still holds its locks, and learns the outcome of the transaction.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { on: { fact: VotedYes, node: n3, nth: 50 }, for: 300ms, crash: { target: n3 } }
  - { on: { fact: VotedYes, node: n3, nth: 200 }, for: 300ms, crash: { target: n3 } }
checks:
  - linearizable
  - two-phase-commit
  # n3 restarts in doubt both times.
  - { facts: { InDoubt: ">= 2" } }
expect: pass
