# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-on-multi-paxos
about: The coordinator crashes after all participants have voted, as in coordinator-dies. Its decisions are replicated on three servers, so no participant stays in doubt for long.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 6, config: { coordinator: multi-paxos } }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { on: { fact: VotedYes, node: n4, nth: 100 }, for: 5s, crash: { target: leader } }
checks:
  - linearizable
  - two-phase-commit
  - { availability: { atLeast: 98% } }
  - { figure: { longestInDoubt: "< 1s" } }
  - { timeToRecover: "< 1s" }
expect: pass
