# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-stale-reports
about: Servers report their load once per ten service times. All requests herd to the servers that looked idle, which is worse than picking at random.
seed: 1
duration: 30s
system: { protocol: balancer, nodes: 100, config: { policy: least-loaded, reportPeriod: 1s } }
network: { latency: 100us }
workload: { clients: 10, rate: 900/s, work: { exponential: { mean: 100ms } }, timeout: 60s }
measure: { from: 15s }
checks: [balancer, { latency: { mean: "< 1s" } }]
expect: { violation: latency.mean }
