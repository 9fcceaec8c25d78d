# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-flaw-n36-two-owners
about: The source of a move ignores its fence, and serves clients with stale routes while the destination takes over.
seed: 1
duration: 2s
system:
  protocol: sharded-store
  nodes: 4
  flaw: N36
  config: { shards: 1, schedule: [{ at: 1s, move: k1, to: [n4, n2, n3] }] }
workload: { service: table, clients: 4, rate: 500/s, keys: { count: 100 } }
expect: { violation: sharded-store/single-owner }
