system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, drop: { from: n1, count: 0 } }
