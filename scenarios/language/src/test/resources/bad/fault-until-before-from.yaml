system: { protocol: toy, nodes: 5 }
faults:
  - { every: 5s, from: 20s, until: 10s, for: 1s, crash: { target: leader } }
