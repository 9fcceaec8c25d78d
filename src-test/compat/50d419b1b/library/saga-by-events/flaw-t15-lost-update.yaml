# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-flaw-t15-lost-update
about: A customer places two concurrent orders. One is sold out, and its compensation restores the old balance, which erases the other order's charge.
seed: 1
duration: 2s
system:
  protocol: saga-by-events
  nodes: 4
  flaw: T15
  config:
    initialBalance: 30
    services: [payment, stock, shipping]
    steps:
      - { do: charge, undo: refund, at: payment, take: 1 money, of: customer }
      - { do: reserve, undo: release, at: stock, take: 30 pieces }
      - { do: ship, at: shipping }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
  - { at: 100ms, client: c1, order: { customer: k3, item: k2 } }
  - { at: 101ms, client: c2, order: { customer: k3, item: k4 } }
expect: { violation: saga-by-events/conserved }
