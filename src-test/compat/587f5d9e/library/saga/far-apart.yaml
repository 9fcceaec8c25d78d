# yaml-language-server: $schema=../../scenario.schema.json
name: saga-far-apart
about: Services are 10 ms apart, and many orders want the same items. Nobody waits for a lock, because there is none.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5 }
network: { latency: { lognormal: { median: 10ms, p99: 20ms } } }
workload: { service: orders, clients: 60, rate: 100/s, keys: { count: 50 } }
checks: [saga, { latency: { p99: "< 1s" } }]
expect: pass
