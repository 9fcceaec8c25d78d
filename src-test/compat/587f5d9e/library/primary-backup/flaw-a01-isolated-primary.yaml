# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-flaw-a01-isolated-primary
about: A primary that is cut off with a client goes on acknowledging after the failover, and more is lost than the lag (Jepsen on Redis, 2013).
seed: 1
duration: 6s
system: { protocol: primary-backup, nodes: 3, flaw: A01, config: { mode: asynchronous } }
workload: { service: kv, clients: 2, rate: 20/s, keys: { count: 4 }, mix: { put: 100% } }
faults:
  - { at: 1s, for: 3s, partition: [[n1, c1], [n2, n3, m1, m2, m3, c2]] }
fuzz: { duration: 4s, keep: [system, workload], faults: [partition] }
expect: { violation: primary-backup/loss-within-lag }
