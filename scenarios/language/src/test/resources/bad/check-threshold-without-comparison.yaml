system: { protocol: toy, nodes: 5 }
workload: { service: kv }
checks: [{ latency: { p99: 800ms } }]
