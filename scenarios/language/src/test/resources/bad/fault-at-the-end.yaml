system: { protocol: toy, nodes: 5 }
duration: 10s
faults:
  - { at: 10s, crash: { target: n1 } }
