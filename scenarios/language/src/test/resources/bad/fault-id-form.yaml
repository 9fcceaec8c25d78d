system: { protocol: toy, nodes: 5 }
faults:
  - { id: "a b", at: 1s, crash: { target: n1 } }
