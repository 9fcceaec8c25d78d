# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-retries-duplicate
about: What do retries do without idempotence? A batch whose response comes too late is written twice.
seed: 1
duration: 55s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    producer: { enable.idempotence: false }
network: { latency: 1ms }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, delay: { from: b1, to: c1, message: ProduceResponse, by: 35s } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { duplicated: "< 20" } }
  - { timeToRecover: "< 35s" }
expect: pass
