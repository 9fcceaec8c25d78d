system: { protocol: toy }
schedule:
  - { at: 1ms }
