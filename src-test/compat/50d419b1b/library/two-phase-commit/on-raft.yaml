# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-on-raft
about: Three servers replicate the coordinator's decisions with Raft. The coordinator, n1 with this seed, is down for ten seconds, and another takes over after half a second.
seed: 3
duration: 30s
system: { protocol: two-phase-commit, nodes: 6, config: { coordinator: raft } }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { at: 10s, for: 10s, crash: { target: leader } }
checks:
  - linearizable
  - two-phase-commit
  - { timeToRecover: "< 1s" }
expect: pass
