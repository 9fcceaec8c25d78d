# yaml-language-server: $schema=../../scenario.schema.json
name: redlock-flaw-l02-clock-jump
about: Two clients reach three servers each, and share n3. Its wall clock jumps, its key expires early, and both have a majority (Kleppmann, 2016).
seed: 1
duration: 3s
system: { protocol: redlock, nodes: 5, flaw: L02 }
workload: { service: locks, clients: 2, timeout: 2s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 500ms } }
  - { at: 1.2s, client: c2, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 500ms, for: 2s, partition: { links: [[c1, n4], [c1, n5], [c2, n1], [c2, n2]] } }
  - { at: 1.1s, clock: { target: n3, jump: 1m } }
expect: { violation: redlock/mutual-exclusion }
