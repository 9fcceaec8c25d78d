# yaml-language-server: $schema=../../scenario.schema.json
name: file-lock-flaw-l05-no-owner-check
about: A release is held up until its lock has run out and another client has taken it. It deletes that one's file, and a third walks in.
seed: 1
duration: 4s
system: { protocol: file-lock, nodes: 1, flaw: L05 }
workload: { service: locks, clients: 3, timeout: 2s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 10ms } }
  - { at: 2.1s, client: c2, hold: { lock: invoice, work: 500ms } }
  - { at: 2.3s, client: c3, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 1s, delay: { from: c1, to: n1, message: Release, by: 1.2s } }
expect: { violation: file-lock/mutual-exclusion }
