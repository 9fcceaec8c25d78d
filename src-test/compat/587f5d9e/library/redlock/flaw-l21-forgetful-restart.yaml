# yaml-language-server: $schema=../../scenario.schema.json
name: redlock-flaw-l21-forgetful-restart
about: Two clients reach three servers each, and share n3. It restarts without its keys and serves at once, so both have a majority.
seed: 1
duration: 3s
system: { protocol: redlock, nodes: 5, flaw: L21 }
workload: { service: locks, clients: 2, timeout: 2s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 500ms } }
  - { at: 1.2s, client: c2, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 500ms, for: 2s, partition: { links: [[c1, n4], [c1, n5], [c2, n1], [c2, n2]] } }
  - { at: 1.1s, for: 10ms, crash: { target: n3 } }
expect: { violation: redlock/mutual-exclusion }
