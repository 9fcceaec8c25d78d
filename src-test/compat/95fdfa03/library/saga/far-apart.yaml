# yaml-language-server: $schema=../../scenario.schema.json
name: saga-far-apart
about: Services are 10 ms apart, and many orders compete for the same items. No order waits for a lock, because sagas take none.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5 }
network: { latency: { lognormal: { median: 10ms, p99: 20ms } } }
workload: { service: orders, clients: 60, rate: 100/s, keys: { count: 50 } }
checks: [saga, { latency: { p99: "< 1s" } }]
expect: pass
