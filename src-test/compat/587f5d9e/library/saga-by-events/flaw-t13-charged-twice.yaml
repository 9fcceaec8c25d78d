# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-flaw-t13-charged-twice
about: A receipt is lost, and the broker delivers an order again that is long over. The service does not recognise it, and the customer pays again.
seed: 1
duration: 2s
system: { protocol: saga-by-events, nodes: 5, flaw: T13 }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 0s, drop: { from: n3, to: n1, message: Delivered } }
expect: { violation: saga-by-events/exactly-once }
