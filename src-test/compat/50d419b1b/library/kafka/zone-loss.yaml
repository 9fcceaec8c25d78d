# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-zone-loss
about: What if one of three zones fails? Each partition keeps two replicas, so writes resume without the zone, and nothing is lost.
seed: 1
duration: 80s
system:
  protocol: kafka
  nodes: { brokers: 6, controllers: 3, consumers: 0 }
  config:
    broker: { num.partitions: 6, default.replication.factor: 3, min.insync.replicas: 2, broker.rack: zone }
network: { latency: 1ms, tcp: true, zones: [east, west, north] }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, for: 50s, crash: { target: east } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { leaderless: "< 20s" } }
  - { timeToRecover: "< 35s" }
expect: pass
