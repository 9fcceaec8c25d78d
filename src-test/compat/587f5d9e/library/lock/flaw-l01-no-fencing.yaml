# yaml-language-server: $schema=../../scenario.schema.json
name: lock-flaw-l01-no-fencing
about: The same pause at a resource that checks no token. The lock service did everything right, and a write is lost all the same (Kleppmann, 2016).
seed: 1
duration: 4s
system: { protocol: lock, nodes: 3, flaw: L01 }
workload: { service: locks, clients: 2, timeout: 4s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 200ms } }
  - { at: 1.2s, client: c2, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 1.1s, for: 2s, pause: { target: c1 } }
expect: { violation: lock/mutual-exclusion }
