# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-calm
about: With no faults, transactions across several servers are strictly serializable and take four messages per participant.
seed: 1
duration: 30s
system: { protocol: two-phase-commit, nodes: 4 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: txn, clients: 5, rate: 100/s, keys: { count: 100 } }
checks: [two-phase-commit, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 100ms" } }]
expect: pass
