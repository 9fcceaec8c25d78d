system: { protocol: toy, nodes: 5 }
faults:
  - { on: { fact: BecomeLeader }, for: 1s, crash: { target: n1 } }
