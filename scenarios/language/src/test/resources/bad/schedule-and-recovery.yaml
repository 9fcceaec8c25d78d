system: { protocol: toy }
recovery: true
schedule:
  - { sync: n1 }
