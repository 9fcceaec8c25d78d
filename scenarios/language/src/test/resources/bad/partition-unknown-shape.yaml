system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, partition: { isolte: n1 } }
