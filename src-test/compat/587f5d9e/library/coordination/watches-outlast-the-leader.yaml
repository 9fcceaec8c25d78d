# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-watches-outlast-the-leader
about: A watch is set, the leader crashes, the entry changes, and the notice is lost on its way. The next heartbeat brings it, before the client sees anything newer.
seed: 1
duration: 5s
system: { protocol: coordination, nodes: 3 }
workload: { service: tree, clients: 2, timeout: 3s }
operations:
  - { at: 1s, client: c1, create: { path: /config/database, data: db1 } }
  - { at: 1.2s, client: c2, watch: { path: /config/database } }
  - { at: 2.5s, client: c1, setData: { path: /config/database, data: db2 } }
  - { at: 4s, client: c2, getData: { path: /config/database } }
faults:
  - { at: 1.5s, for: 3s, crash: { target: leader } }
  - { at: 2s, drop: { message: Notify } }
expect: pass
