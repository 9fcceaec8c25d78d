system: { protocol: toy }
schedule:
  - { sync: n1 }
  - { at: 0s, sync: n2 }
