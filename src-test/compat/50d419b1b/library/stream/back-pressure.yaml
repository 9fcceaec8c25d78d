# yaml-language-server: $schema=../../scenario.schema.json
name: stream-back-pressure
about: >-
  What does one slow task manager do to checkpoints? Barriers wait behind the full buffers, so an aligned checkpoint
  takes seconds instead of milliseconds.
seed: 1
duration: 40s
system:
  protocol: stream
  nodes: { taskmanagers: 3 }
  config:
    flink:
      parallelism.default: 2
      execution.checkpointing.interval: 2s
    processingTime: 4ms
    recordBytes: 4000
    sink.delivery-guarantee: at-least-once
    broker: { num.partitions: 2, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 500us, p99: 2ms } }, tcp: true }
workload: { clients: 2, rate: 100/s, keys: { count: 20 } }
faults:
  - { at: 10s, for: 15s, slow: { target: t1, factor: 10x } }
checks:
  - stream
  - { figure: { checkpointTime: ">= 3s" } }
  - { figure: { backPressure: ">= 10%" } }
  - { figure: { finalLag: "<= 10" } }
# The buffers are divided evenly. Flink lends more to a slow subtask, so its checkpoints can take even longer.
diagnostics: { ignore: [stream/floating-buffers] }
expect: pass
