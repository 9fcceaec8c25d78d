# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-reservation-expires
about: The coordinator crashes after all reservations but before its decision, and loses the order. After two seconds the services query the outcome and release their reservations.
seed: 1
duration: 5s
system: { protocol: try-confirm-cancel, nodes: 5, config: { clientRetry: 10s } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
  - { at: 3s, client: c2, order: { customer: k1, item: k2 } }
faults:
  - { on: { fact: CarriedOut, node: n5 }, for: 500ms, crash: { target: n1 } }
checks:
  - try-confirm-cancel
  - { gauge: { held: { lasts: "< 2.1s" } } }
  # Each of the four services asks, and releases its reservation.
  - { messages: { Inquiry: ">= 4" } }
  - { facts: { Undone: ">= 4" } }
# The client is meant to give up before it retries, so that only the services can end its order.
diagnostics: { ignore: [faults/beyond-budget, load/timeout] }
expect: pass
