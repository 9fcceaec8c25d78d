# yaml-language-server: $schema=../../scenario.schema.json
name: stream-calm
about: When does exactly-once output become visible without faults? At the first checkpoint after the watermark passes its window.
seed: 1
duration: 30s
system:
  protocol: stream
  nodes: { taskmanagers: 3, brokers: 3, controllers: 1 }
  config:
    flink: { parallelism.default: 2, execution.checkpointing.interval: 2s }
    window: { size: 1s }
    outOfOrderness: 200ms
    sink.delivery-guarantee: exactly-once
    downstreamIsolation: read_committed
    broker: { num.partitions: 2, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 2, rate: 100/s, keys: { count: 20 }, timeout: 2m }
expect: pass
