system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, delay: { from: n1 } }
