system: { protocol: toy }
operations: [{ at: 0s, client: c1, get: { key: k1 } }]
checks: [linearizable, { latency: { p99: "< 1s" } }]
schedule:
  - { sync: n1 }
