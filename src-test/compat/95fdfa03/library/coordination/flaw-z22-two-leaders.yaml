# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-flaw-z22-two-leaders
about: An elected leader is partitioned and waits for notice that its session has expired. The notice cannot reach it, so it keeps leading alongside its successor.
seed: 1
duration: 6s
system: { protocol: coordination, nodes: 3, flaw: Z22 }
workload: { service: tree, clients: 2, timeout: 5s }
operations:
  - { at: 1s, client: c1, elect: { election: scheduler, work: 2.5s } }
  - { at: 1.1s, client: c2, elect: { election: scheduler, work: 1s } }
faults:
  - { at: 1.5s, for: 3s, partition: [[c1], [servers]] }
fuzz: { duration: 20s, mix: { elect: 100% }, keys: 1, faults: [partition, pause] }
expect: { violation: coordination/one-holder }
