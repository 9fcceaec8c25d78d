# yaml-language-server: $schema=../../scenario.schema.json
name: stream-transaction-timeout
about: >-
  Can an exactly-once sink lose output? Yes: if a restart outlasts transaction.timeout.ms, Kafka aborts the
  transaction of a complete checkpoint, and the job does not compute its results again.
seed: 1
duration: 120s
system:
  protocol: stream
  nodes: { taskmanagers: 2 }
  config:
    flink:
      parallelism.default: 2
      execution.checkpointing.interval: 10s
    restoreTime: 0s
    sink.delivery-guarantee: exactly-once
    downstreamIsolation: read_committed
    producer: { transaction.timeout.ms: 60000 }
    broker: { num.partitions: 2, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 500us, p99: 2ms } }, tcp: true }
workload: { clients: 2, rate: 20/s, keys: { count: 20 } }
faults:
  - { on: { fact: CheckpointCompleted, nth: 2 }, for: 80s, kill: { target: t1 } }
checks:
  - { figure: { lostResults: ">= 1" } }
  - { figure: { duplicateResults: "<= 0" } }
  - { figure: { downtime: { atLeast: 60s, atMost: 90s } } }
# The loss is the point of this scenario.
skipChecks: [stream/no-loss]
# This run counts records and results. Processing takes no time, so its lag and delays are lower bounds.
diagnostics: { ignore: [stream/zero-cost] }
expect: pass
