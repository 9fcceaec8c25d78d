system: { protocol: toy, nodes: 5 }
faults:
  - { each: { fact: Stored, nth: 2 }, for: 1s, crash: { target: reporter } }
