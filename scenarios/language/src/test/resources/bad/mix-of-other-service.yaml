system: { protocol: toy, nodes: 5 }
workload: { service: register, mix: { get: 100% } }
