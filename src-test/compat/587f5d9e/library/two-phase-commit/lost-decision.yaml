# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-lost-decision
about: Decisions are lost again and again. The coordinator repeats those that nobody acknowledged, and participants in doubt ask.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: txn, clients: 5, rate: 100/s }
faults:
  - { every: 50ms, drop: { message: Decision } }
checks: [linearizable, two-phase-commit, { availability: { atLeast: 99% } }]
expect: pass
