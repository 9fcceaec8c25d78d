system: { protocol: toy }
duration: 2ms
schedule:
  - { sync: n1 }
  - { sync: n2 }
