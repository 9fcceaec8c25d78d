# yaml-language-server: $schema=../../scenario.schema.json
name: saga-flaw-t09-empty-undo
about: The request to charge is lost, and the order given up. The service gives money back that it never took.
seed: 1
duration: 2s
system: { protocol: saga, nodes: 5, flaw: T09, config: { patience: 100ms, retry: 500ms } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 0s, drop: { from: n1, to: n3, message: Do } }
expect: { violation: saga/exactly-once }
