system: { protocol: toy, nodes: 5 }
faults:
  - { at: 10, crash: { target: n1 } }
