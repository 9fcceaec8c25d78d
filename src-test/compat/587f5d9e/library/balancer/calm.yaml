# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-calm
about: A balancer hands requests to five servers in turn. They are busy 40% of the time, and nothing fails.
seed: 1
duration: 20s
system: { protocol: balancer, nodes: 5, config: { policy: round-robin } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { clients: 4, rate: 200/s, work: { exponential: { mean: 10ms } } }
checks: [balancer, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 100ms" } }]
expect: pass
