system: { protocol: toy }
schedule:
  - { sync: n1, pause: n1 }
