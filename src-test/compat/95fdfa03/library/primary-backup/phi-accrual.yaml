# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-phi-accrual
about: Heartbeats reach the monitors with high jitter. The phi accrual detector adapts, whereas a fixed timeout repeatedly deposes a healthy primary.
seed: 1
duration: 30s
system: { protocol: primary-backup, nodes: { servers: 3, monitors: 1 }, config: { detector: phi, failureTimeout: 200ms } }
network:
  latency: 1ms
  links:
    - { from: [n1, n2, n3], to: [m1], latency: 1ms..180ms }
workload: { service: kv, clients: 16, rate: 50/s, keys: { count: 16 }, timeout: 1s }
faults:
  - { at: 25s, for: 3s, crash: { target: leader } }
checks: [linearizable, primary-backup]
expect: pass
