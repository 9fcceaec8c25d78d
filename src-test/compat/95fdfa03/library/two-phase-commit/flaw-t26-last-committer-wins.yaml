# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t26-last-committer-wins
about: Two transactions read a key from their snapshots and both overwrite it, because nothing checks for a concurrent commit.
seed: 1
duration: 1s
system: { protocol: two-phase-commit, flaw: T26, config: { isolation: snapshot-isolation, locks: time-limit } }
operations:
  - { at: 1ms, client: c1, update: { read: [k1], write: [k1], value: v1 } }
  - { at: 2ms, client: c2, update: { read: [k1], write: [k1], value: v2 } }
expect: { violation: strong-snapshot-isolation }
