system: { protocol: toy, nodes: 5 }
faults:
  - { on: { fact: BecameLeader, node: n6 }, for: 1s, crash: { target: n1 } }
