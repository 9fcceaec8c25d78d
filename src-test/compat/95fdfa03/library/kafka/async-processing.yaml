# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-async-processing
about: >-
  Is auto-commit safe if another thread processes the records? No, a killed consumer skips those that were committed but
  still queued.
seed: 1
duration: 100s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    groups: { app: { async: true, processing: 10ms } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 12s, for: 13s, slow: { target: r1, factor: 20x } }
  - { at: 25s, for: 2s, kill: { target: r1 } }
checks:
  - kafka
  - { log: { skipped: "< 300" } }
expect: pass
