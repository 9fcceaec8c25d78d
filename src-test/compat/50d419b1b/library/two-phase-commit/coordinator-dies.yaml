# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-coordinator-dies
about: The coordinator crashes after all participants have voted. Until it is back they can neither commit nor abort, and transactions on the same keys block.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { on: { fact: VotedYes, node: n4, nth: 100 }, for: 5s, crash: { target: n1 } }
checks:
  - linearizable
  - two-phase-commit
  - { figure: { longestInDoubt: "> 4s" } }
  # Service resumes with the coordinator, after 5 s.
  - { timeToRecover: "< 6s" }
# The point is that one crash blocks the system and all its clients.
diagnostics: { ignore: [faults/beyond-budget, load/clients-behind] }
expect: pass
