# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-flaw-t24-gives-back-alone
about: A service is partitioned when an order is decided. It releases the customer's money unilaterally, while the others confirm (hmily issue 109).
seed: 1
duration: 5s
system: { protocol: try-confirm-cancel, nodes: 5, flaw: T24 }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { on: { fact: Recorded }, for: 3s, partition: [[n3], [n1, n2, n4, n5, c1]] }
expect: { violation: try-confirm-cancel/all-or-nothing }
