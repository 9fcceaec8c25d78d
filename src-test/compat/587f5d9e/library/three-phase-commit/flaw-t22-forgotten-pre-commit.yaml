# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-flaw-t22-forgotten-pre-commit
about: A pre-commit is acknowledged and never reaches the disk. All servers fail, and what the client was told is forgotten (anaptyxis/ThreePC).
seed: 1
duration: 2s
system: { protocol: three-phase-commit, flaw: T22 }
operations:
  - { at: 10ms, client: c1, update: { write: [k1], value: v1 } }
faults:
  - { on: { fact: Decided }, for: 1ms, crash: { target: all } }
expect: { violation: three-phase-commit/one-outcome }
