# yaml-language-server: $schema=../../scenario.schema.json
name: saga-nobody-can-undo
about: The refund fails for some orders. They are reported and set aside as dead letters until an operator fixes the cause and resumes them.
seed: 1
duration: 20s
system:
  protocol: saga
  nodes: 3
  config:
    services: [payment, shipping]
    steps:
      - { do: charge, undo: refund, at: payment, take: 5 money, of: customer, undoFails: 20% }
      - { do: ship, at: shipping, refuses: 30% }
workload: { service: orders, clients: 10, rate: 20/s, keys: { count: 50 }, mix: { order: 90%, resume: 10% } }
checks:
  - saga
  # The operator resumes some orders. The others are still half done at the end.
  - { facts: { SetAside: ">= 1" } }
  - { facts: { Resumed: ">= 1" } }
  - { figure: { halfDone: ">= 1" } }
expect: pass
