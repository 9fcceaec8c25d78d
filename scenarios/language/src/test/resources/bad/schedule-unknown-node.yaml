system: { protocol: toy }
schedule:
  - { sync: n9 }
