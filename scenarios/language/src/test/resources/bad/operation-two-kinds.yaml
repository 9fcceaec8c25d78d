system: { protocol: toy, nodes: 5 }
operations:
  - { at: 2s, client: c1, get: { key: k1 }, put: { key: k1, value: v } }
