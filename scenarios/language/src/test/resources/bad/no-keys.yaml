system: { protocol: toy, nodes: 5 }
workload: { keys: { count: 0 } }
