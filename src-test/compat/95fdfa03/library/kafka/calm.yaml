# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-calm
about: What does acks=all cost without faults? The linger time and two round trips.
seed: 1
duration: 30s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 2 }
  config:
    broker: { num.partitions: 3, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 2, rate: 100/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
checks: [kafka, { log: { lost: "<= 0" } }, { latency: { p50: "< 15ms" } }]
expect: pass
