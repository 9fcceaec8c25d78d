# yaml-language-server: $schema=../../scenario.schema.json
name: saga-flaw-t13-refunded-twice
about: The orchestrator dies before it knows that a customer has the money back. When it is back it asks again, and the customer gets it again.
seed: 1
duration: 2s
system:
  protocol: saga
  flaw: T13
  config:
    services: [payment, shipping]
    steps:
      - { do: charge, undo: refund, at: payment, take: 5 money, of: customer }
      - { do: ship, at: shipping, refuses: 100% }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { on: { fact: Undone, node: n2 }, for: 100ms, crash: { target: n1 } }
expect: { violation: saga/exactly-once }
