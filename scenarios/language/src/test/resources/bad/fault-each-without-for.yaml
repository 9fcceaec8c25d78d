system: { protocol: toy, nodes: 5 }
faults:
  - { each: { fact: Stored }, crash: { target: reporter } }
