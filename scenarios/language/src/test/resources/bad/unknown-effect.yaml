system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, crush: { target: n1 } }
