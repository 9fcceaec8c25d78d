# yaml-language-server: $schema=../../scenario.schema.json
name: saga-calm
about: With no faults, orders run step by step at four services, and all of them complete.
seed: 1
duration: 30s
system: { protocol: saga, nodes: 5 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: orders, clients: 10, rate: 50/s, keys: { count: 60 } }
checks: [saga, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 200ms" } }]
expect: pass
