# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-flaw-z21-notices-overtake
about: A new address is written before the flag that says it is ready. The first notice is slow, and the client hears of the flag first.
seed: 1
duration: 3s
system: { protocol: coordination, nodes: 3, flaw: Z21 }
workload: { service: tree, clients: 2 }
operations:
  - { at: 1s, client: c2, watch: { path: /config/database } }
  - { at: 1.1s, client: c2, watch: { path: /config/ready } }
  - { at: 1.8s, client: c1, create: { path: /config/database, data: db2 } }
  - { at: 1.8s, client: c1, create: { path: /config/ready } }
faults:
  - { at: 1.5s, delay: { message: Notify, by: 100ms } }
expect: { violation: coordination/watches-in-order }
