system: { protocol: toy }
network: { tcp: true }
schedule:
  - { sync: n1 }
