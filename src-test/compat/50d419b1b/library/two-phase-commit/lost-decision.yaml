# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-lost-decision
about: Decision messages are lost repeatedly. The coordinator resends unacknowledged decisions, and in-doubt participants query the outcome.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { every: 50ms, drop: { message: Decision } }
checks:
  - linearizable
  - two-phase-commit
  - { availability: { atLeast: 99% } }
  - { messages: { Inquiry: ">= 100" } }
expect: pass
