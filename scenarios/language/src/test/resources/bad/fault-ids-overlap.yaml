system: { protocol: toy, nodes: 5 }
faults:
  - { id: a, at: 1s, crash: { target: n1 } }
  - { id: a, at: 2s, crash: { target: n2 } }
