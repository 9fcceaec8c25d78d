# yaml-language-server: $schema=../../scenario.schema.json
name: raft-exhaustive
about: Three servers elect a leader. Small enough for explore, which tries every order of events in two elections, and so in up to two terms, with one crash.
seed: 1
duration: 2s
system: { protocol: raft, nodes: 3 }
workload: { service: kv, clients: 1, rate: 10/s, mix: { put: 100% } }
explore: { operations: 0, timers: { election timeout: 2 }, crashes: 1, slowDisks: [] }
expect: pass
