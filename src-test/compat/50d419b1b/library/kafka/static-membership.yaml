# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-static-membership
about: Can a consumer restart without a rebalance? Yes, with group.instance.id, but its partitions wait until it is back.
seed: 1
duration: 40s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 2 }
  config:
    broker: { num.partitions: 4, default.replication.factor: 3, min.insync.replicas: 2 }
    consumer: { group.instance.id: app }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, for: 10s, stop: { target: r2 } }
checks:
  - kafka
  - { log: { rebalances: "<= 0" } }
  - { log: { stall: "< 11s" } }
# The fault's 10 s include the time that the application needs to start.
diagnostics: { ignore: [kafka/application-start] }
expect: pass
