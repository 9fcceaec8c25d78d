# yaml-language-server: $schema=../../scenario.schema.json
name: saga-stock-is-away
about: One service of a shop is down for three seconds. Made to be compared with the other ways to run an order.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5 }
network: { latency: { lognormal: { median: 5ms, p99: 10ms } } }
workload: { service: orders, clients: 60, rate: 50/s, keys: { count: 100 } }
faults:
  - { at: 8s, for: 3s, crash: { target: n4 } }
expect: pass
