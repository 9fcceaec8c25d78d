# yaml-language-server: $schema=../../scenario.schema.json
name: saga-flaw-t13-refunded-twice
about: The orchestrator crashes before it learns that a customer was refunded. After its restart it retries, and the customer is refunded again.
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
