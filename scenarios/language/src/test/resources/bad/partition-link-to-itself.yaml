system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, partition: { links: [[n1, n1]] } }
