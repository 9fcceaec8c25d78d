# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-retention-overtakes
about: >-
  What if a consumer is away for longer than the retention? Its offset is deleted, and auto.offset.reset=latest also
  skips the records that are still there.
seed: 1
duration: 80s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2, log.retention.check.interval.ms: 5s }
    topics: { events: { retention.ms: 20s, segment.ms: 5s } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, for: 50s, stop: { target: r1 } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { skipped: "< 1200" } }
  - { log: { stall: "< 60s" } }
expect: pass
