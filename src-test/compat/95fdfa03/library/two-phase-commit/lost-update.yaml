# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-lost-update
about: Under read committed, two transactions read the same version of a key, and both overwrite it. Snapshot isolation would abort the second.
seed: 1
duration: 1s
system: { protocol: two-phase-commit, config: { isolation: read-committed, locks: time-limit } }
operations:
  - { at: 1ms, client: c1, update: { write: [k1], value: v1 } }
  - { at: 20ms, client: c1, update: { read: [k1], write: [k1], value: v2 } }
  - { at: 21ms, client: c2, update: { read: [k1], write: [k1], value: v3 } }
checks: [snapshot-isolation, read-committed, two-phase-commit]
expect: { violation: snapshot-isolation }
