system: { protocol: toy, nodes: 5 }
workload: { timeout: 0s }
