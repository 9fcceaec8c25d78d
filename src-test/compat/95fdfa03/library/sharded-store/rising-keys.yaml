# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-rising-keys
about: >-
  Where do inserts with rising keys, such as timestamps, go? All to the last range, so one of four servers does all
  the work.
seed: 1
duration: 4s
system:
  protocol: sharded-store
  nodes: 4
  config:
    partitioning: range
    shards: 32
    table: { rows: 1600, columns: [a, b, c, d] }
network: { latency: { lognormal: { median: 250us, p99: 1ms } } }
workload: { clients: 4, rate: 300/s, keys: { count: 1600, distribution: sequential }, mix: { put: 100% } }
measure: { from: 1s }
checks:
  - sharded-store
  - linearizable
  - { figure: { loadSkew: { atLeast: 3.9 } } }
expect: pass
