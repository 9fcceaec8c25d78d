# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-asynchronous
about: The primary does not wait for its backups. When it crashes, acknowledged writes are lost, but no more than the replication lag.
seed: 1
duration: 9s
system: { protocol: primary-backup, nodes: 3, config: { mode: asynchronous } }
network:
  latency: 500us
  fifo: true # connections: messages in flight are lost with the primary
  links:
    - { from: [n1], to: [n2], latency: 20ms }
    - { from: [n2], to: [n1], latency: 20ms }
    - { from: [n1, n2], to: [n3], latency: 50ms }
    - { from: [n3], to: [n1, n2], latency: 50ms }
workload: { service: kv, clients: 400, rate: 100/s, keys: { count: 64 }, mix: { get: 20%, put: 80% }, timeout: 2s }
faults:
  - { at: 7s, crash: { target: n1 } }
checks: [primary-backup, { latency: { p50: "< 5ms" } }]
expect: pass
