system: { protocol: toy, nodes: 5 }
faults:
  - { for: 2s, crash: { target: n1 } }
