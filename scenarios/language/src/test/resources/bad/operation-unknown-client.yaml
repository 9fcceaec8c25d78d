system: { protocol: toy, nodes: 5 }
workload: { clients: 2 }
operations:
  - { at: 2s, client: c3, get: { key: k1 } }
