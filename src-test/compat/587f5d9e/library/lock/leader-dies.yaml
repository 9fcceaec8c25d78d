# yaml-language-server: $schema=../../scenario.schema.json
name: lock-leader-dies
about: The leader of the log crashes while a lock is held for three leases. Sessions and the queue are in the log, so the holder keeps the lock and the waiters their order.
seed: 1
duration: 6s
system: { protocol: lock, nodes: 3 }
workload: { service: locks, clients: 3, timeout: 5s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 3s } }
  - { at: 1.2s, client: c2, hold: { lock: invoice, work: 10ms } }
  - { at: 1.4s, client: c3, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 2s, for: 3s, crash: { target: leader } }
checks: [lock, { availability: { atLeast: 100% } }]
expect: pass
