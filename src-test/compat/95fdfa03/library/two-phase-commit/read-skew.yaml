# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-read-skew
about: Under read committed, a transaction reads one key before an update of both, and the other after it.
seed: 1
duration: 1s
system: { protocol: two-phase-commit, config: { isolation: read-committed } }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
  - { at: 20ms, client: c2, read: { keys: [k1, k2] } }
  - { at: 25ms, client: c1, update: { write: [k1, k2], value: v2 } }
faults:
  - { at: 0s, delay: { from: n1, to: n3, message: ReadRequest, by: 20ms } }
checks: [strong-snapshot-isolation, strong-read-committed, two-phase-commit]
expect: { violation: strong-snapshot-isolation }
