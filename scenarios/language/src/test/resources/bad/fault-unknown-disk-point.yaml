system: { protocol: toy, nodes: 5 }
faults:
  - { on: { disk: before-snyc }, for: 1s, crash: { target: n1 } }
