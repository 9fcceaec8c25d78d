# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-consumer-killed
about: >-
  What if a consumer is killed? Its partitions stall for the session timeout of 45 s, and up to 5 s of their
  records are processed again.
seed: 1
duration: 80s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 2 }
  config:
    broker: { num.partitions: 4, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 19s, kill: { target: r2 } }
checks:
  - kafka
  - { log: { stall: "< 49s" } }
  - { log: { reprocessed: "< 80" } }
  - { log: { skipped: "<= 0" } }
# The other consumer takes over at once. A real application adds its own time to the stall.
diagnostics: { ignore: [kafka/application-start] }
expect: pass
