# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-flaw-t13-charged-twice
about: An acknowledgement is lost, and the broker redelivers an event of a finished order. The service does not deduplicate it, and the customer pays again.
seed: 1
duration: 2s
system: { protocol: saga-by-events, nodes: 5, flaw: T13 }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 0s, drop: { from: n3, to: n1, message: Delivered } }
expect: { violation: saga-by-events/exactly-once }
