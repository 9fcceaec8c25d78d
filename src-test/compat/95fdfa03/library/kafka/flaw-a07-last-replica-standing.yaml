# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-flaw-a07-last-replica-standing
about: The last in-sync replica loses its page cache in a power loss, and is elected again (KIP-966).
seed: 1
duration: 45s
system:
  protocol: kafka
  flaw: A07
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
faults:
  - { at: 12s, for: 28s, stop: { target: b3 } }
  - { at: 16s, for: 24s, stop: { target: b2 } }
  - { at: 22s, for: 3s, crash: { target: b1 } }
expect: { violation: kafka/candidate-completeness }
