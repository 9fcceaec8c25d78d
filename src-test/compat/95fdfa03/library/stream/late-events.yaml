# yaml-language-server: $schema=../../scenario.schema.json
name: stream-late-events
about: >-
  How long should the watermark wait for delayed events? Waiting 500 ms drops a few per cent of these records; waiting
  longer drops fewer and delays every result by as much.
seed: 1
duration: 30s
system:
  protocol: stream
  nodes: { taskmanagers: 3 }
  config:
    flink:
      parallelism.default: 2
      execution.checkpointing.interval: 10s
    eventDelay: { exponential: { mean: 400ms } }
    outOfOrderness: 500ms
    broker: { num.partitions: 2, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 500us, p99: 2ms } }, tcp: true }
workload: { clients: 2, rate: 100/s, keys: { count: 20 } }
checks:
  - stream
  - { figure: { lateRecords: { atLeast: 60, atMost: 300 } } }
  - { figure: { endToEndP50: "<= 1s" } }
expect: pass
