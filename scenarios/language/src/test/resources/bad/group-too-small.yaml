system: { protocol: toy, nodes: 5 }
faults:
  - { at: 1s, for: 1s, crash: { target: { random: 5, of: participants } } }
