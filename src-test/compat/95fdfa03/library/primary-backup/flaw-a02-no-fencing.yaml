# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-flaw-a02-no-fencing
about: After a short partition, nothing fences the old primary. Two primaries accept writes, and each has some that the other lacks.
seed: 2
duration: 6s
system: { protocol: primary-backup, nodes: 3, flaw: A02, config: { mode: asynchronous } }
workload: { service: kv, clients: 2, rate: 20/s, keys: { count: 4 }, mix: { put: 100% } }
faults:
  - { at: 1s, for: 1s, partition: [[n1, c1], [n2, n3, m1, m2, m3, c2]] }
fuzz: { duration: 4s, keep: [system, workload], faults: [partition] }
expect: { violation: primary-backup/loss-within-lag }
