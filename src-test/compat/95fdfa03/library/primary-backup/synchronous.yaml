# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-synchronous
about: The primary waits for a near and a far backup. When it crashes, one of them takes over and nothing is lost.
seed: 1
duration: 9s
system: { protocol: primary-backup, nodes: 3, config: { mode: synchronous } }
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
checks: [linearizable, primary-backup, { availability: { atLeast: 90% } }]
expect: pass
