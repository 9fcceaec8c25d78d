# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-add-broker
about: >-
  Can we add a broker under load? Yes. Its replicas catch up before the old ones are removed.
seed: 1
duration: 30s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  spares: 1
  config:
    broker: { num.partitions: 3, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: 1ms }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 } }
measure: { from: 10s }
faults:
  - { at: 15s, add: { target: b4 } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { latency: { max: "< 2s" } }
# The partitions hold only the records of this run. A real reassignment copies far more, and takes much longer.
diagnostics: { ignore: [kafka/copy-time] }
expect: pass
