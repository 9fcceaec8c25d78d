# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t07-late-prepare
about: A duplicate prepare request arrives after the transaction has finished, and reopens it.
seed: 1
duration: 1s
system: { protocol: two-phase-commit, flaw: T07 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { at: 0s, duplicate: { from: n1, to: n3, message: Prepare, after: 20ms } }
expect: { violation: two-phase-commit/one-outcome }
