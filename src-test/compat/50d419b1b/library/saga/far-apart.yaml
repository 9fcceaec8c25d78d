# yaml-language-server: $schema=../../scenario.schema.json
name: saga-far-apart
about: Services are 10 ms apart, and many orders compete for the same items. No order waits for a lock, because sagas take none.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5, config: { initialBalance: 10000 } }
network: { latency: { lognormal: { median: 10ms, p99: 20ms } } }
workload: { service: orders, clients: 60, rate: 100/s, open: unlimited, keys: { count: 4 } }
# An order takes its own round trips and no more. With two-phase commit, orders queue for the locks.
checks: [saga, { latency: { p99: "< 250ms" } }]
expect: pass
