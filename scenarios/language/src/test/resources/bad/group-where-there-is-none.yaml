system: { protocol: toy, nodes: 1 }
faults:
  - { at: 1s, for: 1s, crash: { target: { random: 1, of: participants } } }
