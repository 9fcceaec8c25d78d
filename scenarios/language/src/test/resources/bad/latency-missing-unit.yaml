system: { protocol: toy, nodes: 5 }
network: { latency: 5 }
