system: { protocol: toy, nodes: 5 }
faults:
  - { every: 5s, stability: 2s, for: 1s, crash: { target: leader } }
