# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-flaw-a08-out-of-sync-leader
about: The last in-sync replica dies, and a stale one is elected although unclean election is off (Jepsen, 2013).
seed: 1
duration: 60s
system:
  protocol: kafka
  flaw: A08
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 1 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
faults:
  - { at: 12s, for: 13s, stop: { target: [b2, b3] } }
  - { at: 22s, for: 33s, kill: { target: b1 } }
expect: { violation: kafka/candidate-completeness }
