# yaml-language-server: $schema=../../scenario.schema.json
name: saga-flaw-t10-late-step
about: The request to charge takes longer than anybody waits. It comes after its undoing, and is carried out.
seed: 1
duration: 2s
system: { protocol: saga, nodes: 5, flaw: T10, config: { patience: 100ms, retry: 500ms } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 0s, delay: { from: n1, to: n3, message: Do, by: 200ms } }
expect: { violation: saga/exactly-once }
