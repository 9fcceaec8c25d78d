system: { protocol: toy, nodes: 5 }
faults:
  - { on: { fact: BecameLeader, nth: 0 }, for: 1s, crash: { target: n1 } }
