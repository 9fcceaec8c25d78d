# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-acks-one
about: What can acks=1 lose? Everything that a leader acknowledges while it reaches only its clients.
seed: 1
duration: 70s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    producer: { acks: 1, enable.idempotence: false }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, for: 20s, partition: [[b1], [b2, b3, controllers]] }
checks:
  - kafka
  - { log: { lost: "< 700" } }
expect: pass
