# yaml-language-server: $schema=../../scenario.schema.json
name: stream-task-manager-crash
about: >-
  How much is replayed after a crash, and is the output still exact? The records since the last checkpoint, and with a
  transactional sink each result is read once.
seed: 1
duration: 60s
system:
  protocol: stream
  nodes: { taskmanagers: 3 }
  config:
    flink:
      parallelism.default: 2
      execution.checkpointing.interval: 10s
      heartbeat.interval: 1s
      heartbeat.timeout: 5s
    restoreTime: 0s
    sink.delivery-guarantee: exactly-once
    downstreamIsolation: read_committed
    producer: { transaction.timeout.ms: 60000 }
    broker: { num.partitions: 2, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 500us, p99: 2ms } }, tcp: true }
workload: { clients: 2, rate: 50/s, keys: { count: 20 } }
faults:
  - { at: 31s, for: 20s, crash: { target: t1 } }
checks:
  - stream
  - { figure: { duplicateResults: "<= 0" } }
  - { figure: { lostResults: "<= 0" } }
  - { figure: { recordsReplayed: { atLeast: 1, atMost: 800 } } }
# This run counts records and results. Processing takes no time, so its lag and delays are lower bounds.
diagnostics: { ignore: [stream/zero-cost] }
expect: pass
