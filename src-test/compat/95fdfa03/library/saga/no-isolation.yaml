# yaml-language-server: $schema=../../scenario.schema.json
name: saga-no-isolation
about: Concurrent orders are not isolated from each other. A compensation restores an old value, which erases what other orders took in the meantime.
seed: 1
duration: 20s
system:
  protocol: saga
  nodes: 4
  config:
    isolation: []
    services: [payment, stock, shipping]
    steps:
      - { do: charge, undo: refund, at: payment, take: 1 money, of: customer }
      - { do: reserve, undo: release, at: stock, take: 1 piece }
      - { do: ship, at: shipping, refuses: 30% }
workload: { service: orders, clients: 20, rate: 100/s, keys: { count: 20 } }
expect: { violation: saga/conserved }
