system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, clock: { target: n1 } }
