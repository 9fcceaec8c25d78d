system: { protocol: toy, nodes: 5 }
faults:
  - { id: a, every: 5s, for: 1s, crash: { target: n1 } }
  - { id: a.1, at: 2s, crash: { target: n2 } }
