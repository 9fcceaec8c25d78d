system: { protocol: toy, nodes: 5 }
network: { latency: { lognormal: { median: 1ms } } }
