# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-hot-key
about: >-
  Does hashing help when half of the requests are for one row? No, its server gets 2.5 times the mean load. Column
  groups can divide a hot row, but not a hot cell.
seed: 1
duration: 4s
system:
  protocol: sharded-store
  nodes: 4
  config:
    partitioning: hash
    shards: 32
    table: { rows: 1600, columns: [a, b, c, d] }
network: { latency: { lognormal: { median: 250us, p99: 1ms } } }
workload: { clients: 4, rate: 500/s, keys: { count: 1600, distribution: hot }, mix: { get: 90%, put: 10% } }
measure: { from: 1s }
checks:
  - sharded-store
  - linearizable
  - { figure: { loadSkew: { atLeast: 2.2, atMost: 2.8 } } }
expect: pass
