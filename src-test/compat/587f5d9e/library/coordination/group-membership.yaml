# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-group-membership
about: Three clients join a group. One crashes and is gone a lease later. One stands still, is taken for dead just the same, and joins again when it wakes.
seed: 1
duration: 6s
system: { protocol: coordination, nodes: 3 }
workload: { service: tree, clients: 3 }
operations:
  - { at: 1s, client: c1, join: { group: workers } }
  - { at: 1.1s, client: c2, join: { group: workers } }
  - { at: 1.2s, client: c3, join: { group: workers } }
  - { at: 2.5s, client: c1, members: { group: workers } }
  - { at: 3.5s, client: c1, members: { group: workers } }
  - { at: 5s, client: c1, members: { group: workers } }
faults:
  - { at: 2s, crash: { target: c2 } }
  - { at: 2s, for: 2s, pause: { target: c3 } }
expect: pass
