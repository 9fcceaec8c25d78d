system: { protocol: toy, nodes: 5 }
workload: { mix: { get: 60%, put: 30% } }
