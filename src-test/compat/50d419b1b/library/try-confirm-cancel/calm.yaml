# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-calm
about: With no faults, four services reserve their parts of each order in parallel, and then all confirm.
seed: 1
duration: 30s
system: { protocol: try-confirm-cancel, nodes: 5 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: orders, clients: 10, rate: 50/s, keys: { count: 60 } }
checks: [try-confirm-cancel, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 200ms" } }]
expect: pass
