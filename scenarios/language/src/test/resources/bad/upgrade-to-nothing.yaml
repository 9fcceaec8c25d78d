system: { protocol: toy, nodes: 3 }
faults:
  - { at: 1s, for: 1s, upgrade: { target: n1 } }
