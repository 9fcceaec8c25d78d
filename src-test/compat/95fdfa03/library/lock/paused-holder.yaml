# yaml-language-server: $schema=../../scenario.schema.json
name: lock-paused-holder
about: A lock holder pauses for two seconds and loses its lease. When it resumes and writes, the resource has seen a higher fencing token and rejects the write.
seed: 1
duration: 4s
system: { protocol: lock, nodes: 3 }
workload: { service: locks, clients: 2, timeout: 4s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 200ms } }
  - { at: 1.2s, client: c2, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 1.1s, for: 2s, pause: { target: c1 } }
expect: pass
