system: { protocol: toy, nodes: 5 }
faults:
  - { every: 0s, for: 1s, crash: { target: leader } }
