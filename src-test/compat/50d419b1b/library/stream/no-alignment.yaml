# yaml-language-server: $schema=../../scenario.schema.json
name: stream-no-alignment
about: >-
  What do at-least-once checkpoints risk? Records that pass while another barrier is delayed are both in the state and
  replayed, so windows count them twice, even with a transactional sink.
seed: 1
duration: 30s
system:
  protocol: stream
  nodes: { taskmanagers: 3 }
  config:
    flink:
      parallelism.default: 2
      execution.checkpointing.interval: 2s
      execution.checkpointing.mode: AT_LEAST_ONCE
      heartbeat.interval: 1s
      heartbeat.timeout: 5s
    window: { size: 5s }
    restoreTime: 0s
    sink.delivery-guarantee: exactly-once
    downstreamIsolation: read_committed
    producer: { transaction.timeout.ms: 60000 }
    broker: { num.partitions: 2, default.replication.factor: 3, min.insync.replicas: 2 }
network:
  latency: { lognormal: { median: 500us, p99: 2ms } }
  tcp: true
  links: [{ from: t1, to: t2, latency: 300ms }]
workload: { clients: 2, rate: 100/s, keys: { count: 20 } }
faults:
  - { on: { fact: CheckpointCompleted, nth: 5, after: 1s }, for: 10s, crash: { target: t1 } }
checks:
  - stream
  - { figure: { recordsCountedTwice: ">= 1" } }
  - { figure: { lostResults: "<= 0" } }
# This run counts records and results. Processing takes no time, so its lag and delays are lower bounds.
diagnostics: { ignore: [stream/zero-cost] }
expect: pass
