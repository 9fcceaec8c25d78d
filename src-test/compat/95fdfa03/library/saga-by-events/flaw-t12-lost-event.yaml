# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-flaw-t12-lost-event
about: A service crashes after shipping the goods but before persisting the event for it. The other services never receive the event.
seed: 1
duration: 2s
system: { protocol: saga-by-events, nodes: 5, flaw: T12 }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { on: { fact: CarriedOut, node: n5 }, for: 100ms, crash: { target: n5 } }
expect: { violation: saga-by-events/all-end }
