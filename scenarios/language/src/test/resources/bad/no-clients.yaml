system: { protocol: toy, nodes: 5 }
workload: { clients: 0 }
