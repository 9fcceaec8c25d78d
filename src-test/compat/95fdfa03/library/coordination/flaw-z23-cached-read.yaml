# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-flaw-z23-cached-read
about: A client caches an entry until a watch fires. The notification is late, so it reads the old address after the change has completed.
seed: 1
duration: 3s
system: { protocol: coordination, nodes: 3, flaw: Z23 }
workload: { service: tree, clients: 2 }
operations:
  - { at: 1s, client: c1, create: { path: /config/database, data: db1 } }
  - { at: 1.2s, client: c2, getData: { path: /config/database } }
  - { at: 2.05s, client: c1, setData: { path: /config/database, data: db2 } }
  - { at: 2.07s, client: c2, getData: { path: /config/database } }
faults:
  - { at: 1.5s, drop: { message: Notify } }
expect: { violation: linearizable }
