# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-participant-dies-prepared
about: A participant dies after its vote. It comes back in doubt, still holds the keys, and hears how the transaction ended.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { on: { fact: VotedYes, node: n3, nth: 50 }, for: 300ms, crash: { target: n3 } }
  - { on: { fact: VotedYes, node: n3, nth: 200 }, for: 300ms, crash: { target: n3 } }
expect: pass
