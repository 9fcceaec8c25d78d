# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-calm
about: With no faults, the primary responds once both backups have acknowledged.
seed: 1
duration: 10s
system: { protocol: primary-backup, nodes: { servers: 3, monitors: 3 } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: kv, clients: 8, rate: 100/s, keys: { count: 16 } }
checks: [primary-backup, { availability: { atLeast: 99.9% } }, { latency: { p50: "< 10ms" } }]
expect: pass
