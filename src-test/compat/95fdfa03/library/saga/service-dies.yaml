# yaml-language-server: $schema=../../scenario.schema.json
name: saga-service-dies
about: The stock service crashes. Orders that wait for it time out, and are compensated once it restarts and reports what it has done.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 }, timeout: 3s }
faults:
  - { at: 5s, for: 5s, crash: { target: stock } }
checks: [saga, { gauge: { compensating: { lasts: "< 7s" } } }]
expect: pass
