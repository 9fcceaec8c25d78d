system: { protocol: toy, nodes: 5 }
faults:
  - crash n1
