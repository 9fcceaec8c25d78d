# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-flaw-t09-empty-cancel
about: The request to reserve a piece is lost, and the order cancelled. The service gives back a piece that it never reserved (Seata issue 2711).
seed: 1
duration: 2s
system: { protocol: try-confirm-cancel, nodes: 5, flaw: T09, config: { patience: 100ms, retry: 500ms } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 0s, drop: { from: n1, to: n4, message: Try } }
expect: { violation: try-confirm-cancel/exactly-once }
