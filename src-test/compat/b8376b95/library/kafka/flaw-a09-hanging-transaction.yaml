# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-flaw-a09-hanging-transaction
about: A delayed write arrives after the marker of its transaction, and opens one that nobody will end (KIP-890).
seed: 1
duration: 50s
system:
  protocol: kafka
  flaw: A09
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    producer: { transactional.id: app }
network: { latency: 1ms }
workload: { clients: 1, timeout: 2m }
operations:
  - { at: 6s, client: c1, send: { key: k1 } }
  - { at: 10s, client: c1, send: { key: k1 } }
faults:
  - { at: 10s, delay: { from: c1, message: Produce, by: 35s } }
expect: { violation: kafka/no-hanging-transaction }
