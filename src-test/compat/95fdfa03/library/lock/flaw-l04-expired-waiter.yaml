# yaml-language-server: $schema=../../scenario.schema.json
name: lock-flaw-l04-expired-waiter
about: A waiter is partitioned until its session expires. After the holder releases, the waiter sees no predecessor and takes the lock without checking that it is still queued (etcd issue 9921).
seed: 1
duration: 5s
system: { protocol: lock, nodes: 3, flaw: L04 }
workload: { service: locks, clients: 3, timeout: 5s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 1.5s } }
  - { at: 1.1s, client: c2, hold: { lock: invoice, work: 10ms } }
  - { at: 1.2s, client: c3, hold: { lock: invoice, work: 2s } }
faults:
  - { at: 1.3s, for: 1.5s, partition: [[c2], [servers]] }
expect: { violation: lock/granted-in-turn }
