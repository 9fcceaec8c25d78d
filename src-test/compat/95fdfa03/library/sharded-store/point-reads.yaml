# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-point-reads
about: >-
  Does the partitioning matter for reads of single, uniformly chosen keys? Hardly: ranges spread them as evenly as
  hashing does.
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
workload: { clients: 4, rate: 500/s, keys: { count: 1600 }, mix: { get: 100% } }
measure: { from: 1s }
checks:
  - sharded-store
  - linearizable
  - { figure: { loadSkew: { atMost: 1.2 } } }
expect: pass
