system: { protocol: toy, nodes: 5 }
workload: { rate: 0/s }
