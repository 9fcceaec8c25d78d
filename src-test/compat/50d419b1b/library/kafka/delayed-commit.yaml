# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-delayed-commit
about: >-
  Can a delayed commit or abort end the next transaction? Not with transaction.version=2, which refuses its old epoch.
  With version 1 it can.
seed: 1
duration: 60s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    producer: { transactional.id: app }
    consumer: { isolation.level: read_committed }
    commitInterval: 2s
network: { latency: 1ms }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, delay: { from: c1, message: EndTxn, by: 31s } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { abortedVisible: "<= 0" } }
  - { timeToRecover: "< 40s" }
  - { log: { stall: "< 40s" } }
expect: pass
