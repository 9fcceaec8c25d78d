# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-flaw-z20-lost-notice
about: A watch notification is sent only once and is lost. The client keeps using the old address and is never notified.
seed: 1
duration: 3s
system: { protocol: coordination, nodes: 3, flaw: Z20 }
workload: { service: tree, clients: 2 }
operations:
  - { at: 1s, client: c1, create: { path: /config/database, data: db1 } }
  - { at: 1.2s, client: c2, watch: { path: /config/database } }
  - { at: 2s, client: c1, setData: { path: /config/database, data: db2 } }
faults:
  - { at: 1.5s, drop: { message: Notify } }
expect: { violation: coordination/watches-never-lost }
