# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-broker-dies
about: The broker dies, and no service hears of the others. What they have to tell waits in their outboxes, and every order is completed or undone once the broker is back.
seed: 1
duration: 20s
system: { protocol: saga-by-events, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 }, timeout: 5s }
faults:
  - { at: 5s, for: 3s, crash: { target: broker } }
checks: [saga-by-events, { level: { halfDone: { lasts: "< 4s" } } }]
expect: pass
