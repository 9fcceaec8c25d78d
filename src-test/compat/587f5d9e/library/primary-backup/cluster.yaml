# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-cluster
about: Three groups share the keys. While one is dead the others stand in for it, and hand its writes back when it returns.
seed: 1
duration: 15s
system: { protocol: primary-backup, nodes: 9, config: { groups: 3, whenUnreachable: diverge } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: kv, clients: 16, rate: 100/s, keys: { count: 64 }, timeout: 2s }
faults:
  - { at: 3s, for: 7s, crash: { target: group2 } }
checks: [primary-backup, { availability: { atLeast: 99% } }]
expect: pass
