# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-calm
about: With no faults, QUORUM reads see every write that was acknowledged at QUORUM, and all replicas end up equal.
seed: 1
duration: 5s
system:
  protocol: quorum-store
  nodes: 5
  spares: 1
  config: { readConsistency: QUORUM, writeConsistency: QUORUM }
workload: { service: quorum-kv, clients: 5, rate: 100/s, keys: { count: 20 } }
checks: [quorum-store, { availability: { atLeast: 99% } }]
expect: pass
