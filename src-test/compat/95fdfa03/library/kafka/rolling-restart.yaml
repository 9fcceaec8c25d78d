# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-rolling-restart
about: >-
  Can we restart every broker without an outage? Yes, a controlled shutdown moves leadership first. Sends can
  still wait for about a second, when a follower fetches before its new leader is ready and backs off.
seed: 4
duration: 65s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 2 }
  config:
    broker: { num.partitions: 3, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, rollingRestart: { target: brokers, down: 8s, every: 15s } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { duplicated: "<= 0" } }
  - { log: { leaderless: "< 200ms" } }
  - { latency: { max: "< 2s" } }
expect: pass
