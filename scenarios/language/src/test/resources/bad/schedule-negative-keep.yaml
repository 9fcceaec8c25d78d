system: { protocol: toy }
schedule:
  - { crash: { node: n1, keep: { wal: -1 } } }
