system: { protocol: toy, nodes: 5 }
operations:
  - { at: 2s, client: c1, gte: { key: k1 } }
