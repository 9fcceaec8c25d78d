# yaml-language-server: $schema=../../scenario.schema.json
name: raft-calm
about: With nothing going wrong, one leader serves every operation at once.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 5 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16 } }
checks: [linearizable, raft, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 100ms" } }]
expect: pass
