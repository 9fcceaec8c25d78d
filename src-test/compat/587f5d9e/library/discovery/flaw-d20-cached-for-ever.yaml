# yaml-language-server: $schema=../../scenario.schema.json
name: discovery-flaw-d20-cached-for-ever
about: A client that never asks again calls an instance long after it has died and left the registry.
seed: 1
duration: 6s
system: { protocol: discovery, nodes: { servers: 3, instances: 3 }, flaw: D20 }
workload: { service: endpoints, clients: 1 }
operations:
  - { at: 1.5s, client: c1, resolve: {} }
  - { at: 5s, client: c1, resolve: {} }
faults:
  - { at: 2s, crash: { target: i1 } }
expect: { violation: discovery/endpoints-expire }
