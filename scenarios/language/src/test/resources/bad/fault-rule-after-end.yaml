system: { protocol: toy, nodes: 5 }
faults:
  - { every: 5s, from: 61s, for: 1s, crash: { target: leader } }
