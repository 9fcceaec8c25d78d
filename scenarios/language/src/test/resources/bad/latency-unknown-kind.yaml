system: { protocol: toy, nodes: 5 }
network: { latency: { lognromal: { median: 1ms, p99: 8ms } } }
