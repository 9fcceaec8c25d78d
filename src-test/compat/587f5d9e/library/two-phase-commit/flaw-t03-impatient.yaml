# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t03-impatient
about: A participant that voted for a transaction aborts it when it hears nothing, although others have committed (CUBRID pull request 7919).
seed: 1
duration: 1s
system: { protocol: two-phase-commit, flaw: T03 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { at: 0s, drop: { from: n1, to: n3, message: Decision } }
expect: { violation: two-phase-commit/one-outcome }
