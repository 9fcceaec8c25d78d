# yaml-language-server: $schema=../../scenario.schema.json
name: redlock-paused-holder
about: A holder of a correctly implemented Redlock pauses for two seconds. The resource has no fencing token to check, so a write is lost (Kleppmann, 2016).
seed: 1
duration: 4s
system: { protocol: redlock, nodes: 5 }
workload: { service: locks, clients: 2, timeout: 4s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 200ms } }
  - { at: 1.2s, client: c2, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 1.1s, for: 2s, pause: { target: c1 } }
expect: { violation: redlock/mutual-exclusion }
