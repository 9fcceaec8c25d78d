# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t04-abandoned
about: The coordinator loses a transaction in a crash, and a participant that voted yes holds its locks forever (horizontal-scaling-convex issue 158).
seed: 1
duration: 1s
system: { protocol: two-phase-commit, flaw: T04 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { on: { fact: VotedYes }, for: 5ms, crash: { target: n1 } }
# The coordinator is back after 5 ms. It is the flaw that blocks the client, however long it waits.
diagnostics: { ignore: [faults/beyond-budget, load/timeout] }
expect: { violation: liveness }
