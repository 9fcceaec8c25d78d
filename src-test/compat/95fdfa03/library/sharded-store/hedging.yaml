# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-hedging
about: >-
  Can hedging cut the tail latency of a query over ten shards? Yes: asking a follower after the 95th percentile costs
  about 5 % more reads.
seed: 1
duration: 8s
system:
  protocol: sharded-store
  nodes: 10
  config:
    partitioning: hash
    shards: 10
    table: { rows: 1000, columns: [a], multiGetKeys: 20 }
    work: { pareto: { least: 500us, shape: 1.2 } }
    hedging: { percentile: 95 }
network: { latency: { lognormal: { median: 250us, p99: 1ms } } }
workload: { clients: 4, rate: 100/s, keys: { count: 1000 }, mix: { multi-get: 90%, put: 10% } }
measure: { from: 1s }
checks:
  - sharded-store
  - linearizable
  - { figure: { hedgeOverhead: { atLeast: 3.5%, atMost: 6.5% } } }
  - { latency: { p99: "< 40ms" } }
expect: pass
