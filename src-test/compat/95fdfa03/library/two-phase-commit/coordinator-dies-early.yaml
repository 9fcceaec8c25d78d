# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-coordinator-dies-early
about: The coordinator crashes before any participant has voted. Participants that have not voted release their locks unilaterally.
seed: 1
duration: 10s
system: { protocol: two-phase-commit, nodes: 3 }
operations:
  - { at: 1s, client: c1, update: { write: [k1, k2], value: lost } }
  - { at: 3s, client: c2, read: { keys: [k1, k2] } }
faults:
  - { at: 1001500us, for: 1s, crash: { target: n1 } }
expect: pass
