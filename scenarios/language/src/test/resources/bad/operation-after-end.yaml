system: { protocol: toy, nodes: 5 }
duration: 5s
operations:
  - { at: 6s, client: c1, get: { key: k1 } }
