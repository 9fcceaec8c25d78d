# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-read-your-writes
about: After an asynchronous failover a client no longer reads its own write. The mode does not guarantee that it would.
seed: 1
duration: 6s
system: { protocol: primary-backup, nodes: 3, config: { mode: asynchronous } }
workload: { service: kv, clients: 2, timeout: 3s }
operations:
  - { at: 1s, client: c1, put: { key: address, value: old } }
  - { at: 2.05s, client: c1, put: { key: address, value: new } }
  - { at: 4s, client: c1, get: { key: address } }
faults:
  - { at: 2s, for: 3s, partition: [[n1], [n2, n3, m1, m2, m3]] }
checks: [read-your-writes, primary-backup]
expect: { violation: read-your-writes }
