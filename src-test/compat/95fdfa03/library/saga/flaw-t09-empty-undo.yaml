# yaml-language-server: $schema=../../scenario.schema.json
name: saga-flaw-t09-empty-undo
about: The charge request is lost and the order is aborted. The service refunds money that it never charged.
seed: 1
duration: 2s
system: { protocol: saga, nodes: 5, flaw: T09, config: { timeout: 100ms, retry: 500ms } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 0s, drop: { from: n1, to: n3, message: Do } }
expect: { violation: saga/exactly-once }
