# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-add-partitions
about: >-
  What if we add partitions? Producers may learn of them before the consumers do, and with
  auto.offset.reset=latest the group skips what was written until then.
seed: 1
duration: 50s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  config:
    broker: { num.partitions: 3, default.replication.factor: 3, min.insync.replicas: 2 }
    # Both refresh their metadata every 5 minutes by default, at unrelated times.
    producer: { metadata.max.age.ms: 20s }
    consumer: { metadata.max.age.ms: 35s }
network: { latency: 1ms }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 } }
measure: { from: 10s }
faults:
  - { at: 15s, addPartitions: { topic: events, to: 6 } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { skipped: "< 250" } }
# Keys move to the new partitions, which breaks their order. This run is only about skipped records.
diagnostics: { ignore: [kafka/key-order] }
expect: pass
