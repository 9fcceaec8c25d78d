# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-cap-available
about: Two regions are cut apart. Both go on serving their clients, diverge, and converge when the link is back.
seed: 1
duration: 35s
system: { protocol: primary-backup, nodes: 3, config: { whenUnreachable: diverge } }
network:
  latency: 1ms
  regions:
    eu: [n1, n2, m1, m2]
    us: [n3, m3]
  matrix: { eu: { us: 80ms } }
workload: { service: kv, clients: 32, rate: 40/s, keys: { count: 16 }, timeout: 2s }
faults:
  - { at: 10s, for: 15s, partition: [eu, us] }
expect: pass
