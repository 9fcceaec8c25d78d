system: { protocol: toy, nodes: 5 }
workload: { mix: { get: 60%, pot: 40% } }
