system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, partition: [[n1, n2]] }
