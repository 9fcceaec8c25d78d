# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-flaw-a03-truncates-to-high-watermark
about: After a failover, a follower truncates to its stale high watermark and drops a committed record (KIP-101).
seed: 1
duration: 25s
system:
  protocol: kafka
  flaw: A03
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
faults:
  - { on: { fact: Committed, node: b1, nth: 50 }, crash: { target: b1 } }
expect: { violation: kafka/candidate-completeness }
