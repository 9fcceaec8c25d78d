# yaml-language-server: $schema=../../scenario.schema.json
name: stream-idle-partition
about: >-
  Does a partition without records stop the output? Without idleness it holds the watermark back for ever; with it,
  the first results wait for the idleness timeout.
seed: 1
duration: 20s
system:
  protocol: stream
  nodes: { taskmanagers: 3 }
  config:
    flink:
      parallelism.default: 2
      execution.checkpointing.interval: 10s
    idleness: 5s
    broker: { num.partitions: 2, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 500us, p99: 2ms } }, tcp: true }
workload: { clients: 2, rate: 20/s, keys: { count: 1 } }
checks:
  - stream
  - { figure: { results: ">= 18" } }
  - { figure: { endToEndMax: { atLeast: 4s, atMost: 5s } } }
expect: pass
