system: { protocol: toy, nodes: 5 }
faults:
  - { each: { fact: Bestored, chance: 5% }, for: 1s, crash: { target: reporter } }
