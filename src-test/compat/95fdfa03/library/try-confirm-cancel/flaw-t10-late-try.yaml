# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-flaw-t10-late-try
about: A try request arrives after its cancel, and the service still reserves the item (tcc-transaction issue 299).
seed: 1
duration: 2s
system: { protocol: try-confirm-cancel, nodes: 5, flaw: T10, config: { timeout: 100ms, retry: 500ms } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 0s, delay: { from: n1, to: n4, message: Try, by: 200ms } }
expect: { violation: try-confirm-cancel/exactly-once }
