# yaml-language-server: $schema=../../scenario.schema.json
name: saga-service-dies
about: The service that has the stock dies. Orders that wait for it are given up after a while, and undone once it is back and says what it has done.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 }, timeout: 3s }
faults:
  - { at: 5s, for: 5s, crash: { target: stock } }
checks: [saga, { level: { compensating: { lasts: "< 7s" } } }]
expect: pass
