# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-flaw-a10-commits-before-processing
about: A consumer commits offsets before it has processed their records, which a crash would then skip.
seed: 1
duration: 15s
system:
  protocol: kafka
  flaw: A10
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    groups: { app: { processing: 30ms } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
expect: { violation: kafka/at-least-once }
