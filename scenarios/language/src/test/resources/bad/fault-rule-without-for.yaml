system: { protocol: toy, nodes: 5 }
faults:
  - { every: 5s, crash: { target: leader } }
