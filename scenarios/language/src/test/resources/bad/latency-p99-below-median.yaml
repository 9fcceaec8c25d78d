system: { protocol: toy, nodes: 5 }
network: { latency: { lognormal: { median: 8ms, p99: 1ms } } }
