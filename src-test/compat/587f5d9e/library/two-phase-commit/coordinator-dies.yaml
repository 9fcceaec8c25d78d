# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-coordinator-dies
about: The coordinator dies after all have voted. Until it is back, nobody may commit or abort, and whoever wants the same keys waits.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { on: { fact: VotedYes, node: n4, nth: 100 }, for: 5s, crash: { target: n1 } }
checks: [linearizable, two-phase-commit, { level: { inDoubt: { lasts: "> 4s" } } }]
expect: pass
