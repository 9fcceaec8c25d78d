# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-broker-dies
about: The broker crashes, so no events are delivered. They wait in the services' outboxes, and every order is completed or compensated once the broker is back.
seed: 1
duration: 20s
system: { protocol: saga-by-events, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 }, timeout: 5s }
faults:
  - { at: 5s, for: 3s, crash: { target: broker } }
checks:
  - saga-by-events
  - { gauge: { halfDone: { lasts: "< 4s" } } }
  # The orders that wait for the broker time out.
  - { outcomes: { compensated: ">= 10" } }
# The outage is the point, and no step calls an outside provider.
diagnostics: { ignore: [faults/beyond-budget, workflow/timed-out-step] }
expect: pass
