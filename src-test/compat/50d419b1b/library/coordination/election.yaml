# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-election
about: An elected leader is partitioned. Its session expires, and the next candidate takes over. The old leader checks its lease by its own clock before it acts again, and steps down.
seed: 1
duration: 6s
system: { protocol: coordination, nodes: 3 }
workload: { service: tree, clients: 3, timeout: 5s }
operations:
  - { at: 1s, client: c1, elect: { election: scheduler, work: 2.5s } }
  - { at: 1.1s, client: c2, elect: { election: scheduler, work: 1s } }
  - { at: 1.2s, client: c3, elect: { election: scheduler, work: 1s } }
faults:
  - { at: 1.5s, for: 3s, partition: [[c1], [servers]] }
checks:
  - linearizable
  - coordination
  # A leader acts when it is elected and after its work, but c1 only once.
  - { facts: { ActedAsLeader: "<= 5" } }
expect: pass
