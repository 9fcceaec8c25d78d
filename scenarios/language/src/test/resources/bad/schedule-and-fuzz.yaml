system: { protocol: toy }
fuzz: { nodes: 3 }
schedule:
  - { sync: n1 }
