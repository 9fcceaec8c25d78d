# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-coordinator-dies
about: The coordinator crashes after all participants have voted. One of them takes over, and clients switch to another server. In two-phase commit they block until the coordinator is back.
seed: 1
duration: 20s
system: { protocol: three-phase-commit, nodes: 4 }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { on: { fact: VotedYes, node: n4, nth: 100 }, for: 5s, crash: { target: n1 } }
checks:
  - linearizable
  - three-phase-commit
  - { figure: { longestInDoubt: "< 500ms" } }
  - { facts: { TookOver: ">= 1" } }
expect: pass
