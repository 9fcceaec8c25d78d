system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, from: 2s, crash: { target: leader } }
