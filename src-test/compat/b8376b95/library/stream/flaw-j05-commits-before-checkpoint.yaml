# yaml-language-server: $schema=../../scenario.schema.json
name: stream-flaw-j05-commits-before-checkpoint
about: The sink commits its transaction before the checkpoint is complete, so a restart would write the same results again.
seed: 1
duration: 10s
system:
  protocol: stream
  flaw: J05
  nodes: { taskmanagers: 3, brokers: 3, controllers: 1 }
  config:
    flink: { parallelism.default: 2, execution.checkpointing.interval: 2s }
    uploadTime: 500ms
    sink.delivery-guarantee: exactly-once
    downstreamIsolation: read_committed
    producer: { transaction.timeout.ms: 60000 }
    broker: { num.partitions: 2, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 10 }, timeout: 2m }
expect: { violation: stream/commit-after-checkpoint }
