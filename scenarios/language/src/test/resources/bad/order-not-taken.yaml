system: { protocol: toy, nodes: 3 }
faults:
  - { at: 1s, add: { target: n1 } }
