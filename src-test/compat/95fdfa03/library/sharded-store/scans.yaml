# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-scans
about: >-
  How many shards does a scan of 10 rows ask? One or two ranges, but every hash slot, and it waits for the slowest.
seed: 1
duration: 4s
system:
  protocol: sharded-store
  nodes: 4
  config:
    partitioning: range
    shards: 32
    table: { rows: 1600, columns: [a, b, c, d] }
    work: { exponential: { mean: 1ms } }
network: { latency: { lognormal: { median: 250us, p99: 1ms } } }
workload: { clients: 4, rate: 100/s, keys: { count: 1600 }, mix: { scan: 90%, put: 10% } }
measure: { from: 1s }
checks:
  - sharded-store
  - linearizable
  - { figure: { shardsPerQuery: { atMost: 1.3 } } }
expect: pass
