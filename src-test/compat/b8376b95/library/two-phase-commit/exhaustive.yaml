# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-exhaustive
about: One transaction writes at three participants. Small enough for explore, which tries every order of events with one crash and one timeout.
seed: 1
duration: 1s
system: { protocol: two-phase-commit, nodes: 4 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2, k3], value: v1 } }
explore: { crashes: 1, timeouts: 1, slowDisks: [n1, n2, n3] }
expect: pass
