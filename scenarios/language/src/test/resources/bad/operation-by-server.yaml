system: { protocol: toy, nodes: 5 }
operations:
  - { at: 2s, client: n1, get: { key: k1 } }
