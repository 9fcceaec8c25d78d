# yaml-language-server: $schema=../../scenario.schema.json
name: saga-sold-out
about: Many customers compete for the last items. An order that finds them reserved by another order, which may still fail, waits for that order to finish.
seed: 1
duration: 20s
system:
  protocol: saga
  nodes: 4
  config:
    initialBalance: 20
    services: [payment, stock, shipping]
    steps:
      - { do: charge, undo: refund, at: payment, take: 1 money, of: customer }
      - { do: reserve, undo: release, at: stock, take: 1 piece }
      - { do: ship, at: shipping, refuses: 30% }
workload: { service: orders, clients: 30, rate: 100/s, keys: { count: 40 } }
checks:
  - saga
  # With enough stock and money, only about 600 orders would be refused, by shipping.
  - { outcomes: { refused: ">= 900" } }
expect: pass
