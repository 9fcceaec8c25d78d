system: { protocol: toy }
operations: [{ at: 0s, client: c1, get: { key: k1 } }]
schedule:
  - { invoke: c1 }
  - { invoke: c1 }
