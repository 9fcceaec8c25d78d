# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-cancel-overtakes-try
about: A try request is delayed beyond the timeout. The cancel arrives first and releases nothing, and the late try is rejected.
seed: 1
duration: 2s
system: { protocol: try-confirm-cancel, nodes: 5, config: { timeout: 100ms, retry: 500ms } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
  - { at: 1s, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 0s, delay: { from: n1, to: n4, message: Try, by: 200ms } }
checks:
  - try-confirm-cancel
  - { gauge: { held: { lasts: "< 200ms" } } }
  # Four services answer the cancel, and one of them gives the same answer to the late try.
  - { messages: { Cancelled: ">= 5" } }
expect: pass
