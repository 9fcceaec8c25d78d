system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, dur: 2s, crash: { target: n1 } }
