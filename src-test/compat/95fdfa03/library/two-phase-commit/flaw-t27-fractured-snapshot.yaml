# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t27-fractured-snapshot
about: A commit reaches one participant late. A snapshot read does not wait for it there, and sees half of the transaction.
seed: 1
duration: 1s
system: { protocol: two-phase-commit, flaw: T27, config: { isolation: snapshot-isolation } }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
  - { at: 10ms, client: c2, read: { keys: [k1, k2] } }
faults:
  - { at: 0s, delay: { from: n1, to: n3, message: Decision, by: 20ms } }
expect: { violation: strong-snapshot-isolation }
