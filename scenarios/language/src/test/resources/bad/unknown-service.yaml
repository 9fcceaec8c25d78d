system: { protocol: toy, nodes: 5 }
workload: { service: kvs }
