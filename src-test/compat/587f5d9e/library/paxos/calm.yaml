# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-calm
about: With nothing going wrong, every key is decided in two phases, and all servers learn it.
seed: 1
duration: 30s
system: { protocol: paxos, nodes: 5 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: decision, clients: 8, rate: 100/s, keys: { count: 1000 } }
checks: [linearizable, paxos, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 200ms" } }]
expect: pass
