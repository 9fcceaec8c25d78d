system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, disk: { target: n1, fail: true, full: true } }
