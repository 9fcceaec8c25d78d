# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-reservation-expires
about: The coordinator dies when everything is reserved and nothing decided, and forgets the order. After two seconds the services ask how it ended, and give back what they reserved.
seed: 1
duration: 5s
system: { protocol: try-confirm-cancel, nodes: 5, config: { clientRetry: 10s } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
  - { at: 3s, client: c2, order: { customer: k1, item: k2 } }
faults:
  - { on: { fact: CarriedOut, node: n5 }, for: 500ms, crash: { target: n1 } }
checks: [try-confirm-cancel, { level: { held: { lasts: "< 2.1s" } } }]
expect: pass
