# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-narrow-link
about: Writes arrive faster than the links to the backups can carry them. The replication lag grows, and a crash of the primary loses nearly all unreplicated writes.
seed: 1
duration: 12s
system: { protocol: primary-backup, nodes: 3, config: { mode: asynchronous, writeBytes: 10000, batch: 16 } }
network: { latency: 1ms, bandwidth: 800kB/s }
workload: { service: kv, clients: 16, rate: 100/s, keys: { count: 16 }, mix: { put: 100% }, timeout: 1s }
faults:
  - { at: 8s, for: 2s, crash: { target: n1 } }
checks: [primary-backup, { writesLost: ">= 50" }]
expect: pass
