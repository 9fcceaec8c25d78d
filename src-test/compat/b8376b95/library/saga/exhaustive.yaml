# yaml-language-server: $schema=../../scenario.schema.json
name: saga-exhaustive
about: One order runs three steps at three services. Small enough for explore, which tries every order of events with one crash and two timeouts.
seed: 1
duration: 1s
system:
  protocol: saga
  nodes: 4
  config:
    services: [payment, stock, shipping]
    steps:
      - { do: charge, undo: refund, at: payment, take: 2 money, of: customer }
      - { do: reserve, undo: release, at: stock, take: 1 piece, of: item }
      - { do: ship, at: shipping, pivot: true }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
explore: { crashes: 1, timeouts: 2 }
expect: pass
