# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-failback
about: A backup takes over. The old primary returns, catches up and becomes primary again.
seed: 1
duration: 12s
system: { protocol: primary-backup, nodes: 3, config: { failback: { after: 3s } } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: kv, clients: 16, rate: 100/s, keys: { count: 16 }, timeout: 1s }
faults:
  - { at: 2s, for: 3s, crash: { target: n1 } }
checks: [linearizable, primary-backup, { availability: { atLeast: 99% } }]
expect: pass
