# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t04-abandoned
about: The coordinator forgets a transaction in a crash, and a participant that voted for it holds its keys for ever (horizontal-scaling-convex issue 158).
seed: 1
duration: 1s
system: { protocol: two-phase-commit, flaw: T04 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { on: { fact: VotedYes }, for: 5ms, crash: { target: n1 } }
expect: { violation: liveness }
