system: { protocol: toy }
schedule:
  - { invoke: c1 }
