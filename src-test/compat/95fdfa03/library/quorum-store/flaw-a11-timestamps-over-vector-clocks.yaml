# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-flaw-a11-timestamps-over-vector-clocks
about: Servers keep the version with the highest timestamp, whatever the vector clocks say. One client's clock is 5 s ahead, so its write beats a later one that had read it.
seed: 1
duration: 1s
system: { protocol: quorum-store, nodes: 3, flaw: A11, config: { mode: dynamo } }
workload: { service: quorum-kv, clients: 2 }
faults:
  - { at: 0s, clock: { target: c1, jump: 5s } }
operations:
  - { at: 100ms, client: c1, put: { key: cart, value: old } }
  - { at: 200ms, client: c2, put: { key: cart, value: new } }
  - { at: 300ms, client: c2, get: { key: cart } }
expect: { violation: quorum-store/reads-see-writes }
