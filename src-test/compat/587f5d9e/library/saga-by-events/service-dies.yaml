# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-service-dies
about: The service that has the stock dies. Orders are given up after a while, but customers get their money back only when it is back, for nobody else can say that nothing was reserved.
seed: 1
duration: 20s
system: { protocol: saga-by-events, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 }, timeout: 8s }
faults:
  - { at: 5s, for: 5s, crash: { target: stock } }
checks: [saga-by-events, { level: { backlog: { lasts: "< 6s" } } }]
expect: pass
