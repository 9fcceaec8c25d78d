# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-consumer-joins
about: >-
  Which partitions pause when a consumer joins? All with eager rebalancing, and only those that move with
  cooperative-sticky or group.protocol=consumer.
seed: 1
duration: 40s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 3 }
  config:
    broker: { num.partitions: 6, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 50/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  # r3 starts late.
  - { at: 0s, for: 20s, kill: { target: r3 } }
checks:
  - kafka
  - { log: { stall: "< 6s" } }
  - { log: { reprocessed: "<= 0" } }
# The consumers take over a partition at once. A real application adds its own time to the pause.
diagnostics: { ignore: [kafka/application-start] }
expect: pass
