# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-partial-answers
about: >-
  Must queries stall while the only replica of one shard is down? No, they can return after 20 ms and name what is
  missing.
seed: 1
duration: 5s
system:
  protocol: sharded-store
  nodes: 10
  config:
    partitioning: hash
    shards: 10
    table: { rows: 1000, columns: [a], multiGetKeys: 20 }
    replicas: 1
    partialAfter: 20ms
network: { latency: { lognormal: { median: 250us, p99: 1ms } } }
workload: { clients: 4, rate: 100/s, keys: { count: 1000 }, mix: { multi-get: 100% } }
measure: { from: 1s }
faults:
  - { at: 2s, for: 1s, partition: [[n1], [clients]] }
checks:
  - sharded-store
  - linearizable
  - { figure: { partialAnswers: { atLeast: 15%, atMost: 35% } } }
  - { latency: { p99: "< 21ms" } }
expect: pass
