# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-calm
about: With no faults, a transaction takes five messages per participant, four of them before the client gets its response.
seed: 1
duration: 30s
system: { protocol: three-phase-commit, nodes: 4 }
network: { latency: 500us..4ms }
workload: { service: txn, clients: 5, rate: 100/s, keys: { count: 100 } }
checks: [linearizable, three-phase-commit, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 100ms" } }]
expect: pass
