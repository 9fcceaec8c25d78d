# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t20-uncounted-votes
about: The coordinator commits after the first vote instead of counting all votes, as many sketches of two-phase commit do.
seed: 1
duration: 1s
system: { protocol: two-phase-commit, flaw: T20 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { at: 0s, for: 100ms, crash: { target: n3 } }
expect: { violation: two-phase-commit/all-voted }
