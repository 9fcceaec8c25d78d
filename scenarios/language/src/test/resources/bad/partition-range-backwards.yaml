system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, partition: [[n2..n1], [n3..n5]] }
