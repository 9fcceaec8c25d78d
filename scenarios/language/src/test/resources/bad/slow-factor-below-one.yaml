system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, slow: { target: n1, factor: 0.5x } }
