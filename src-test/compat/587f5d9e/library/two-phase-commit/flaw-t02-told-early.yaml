# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t02-told-early
about: The coordinator tells its decision before it is on the disk, forgets it in a crash, and tells a participant in doubt the opposite (infinispan issue 18143).
seed: 1
duration: 1s
system: { protocol: two-phase-commit, flaw: T02 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { on: { fact: Decided }, for: 5ms, crash: { target: n1 } }
  - { at: 0s, drop: { from: n1, to: n3, message: Decision } }
expect: { violation: two-phase-commit/one-outcome }
