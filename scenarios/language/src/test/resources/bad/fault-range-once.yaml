system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, for: 1s..3s, crash: { target: n1 } }
