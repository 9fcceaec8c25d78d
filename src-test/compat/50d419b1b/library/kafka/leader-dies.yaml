# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-leader-dies
about: >-
  What if a leader's host dies? Nothing is lost and a new leader is elected within about 10 s, but clients wait 30 s for
  their requests to time out.
seed: 1
duration: 70s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 2 }
  config:
    broker: { num.partitions: 3, default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, for: 40s, crash: { target: leader } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { duplicated: "<= 0" } }
  - { log: { leaderless: "< 10.5s" } }
  - { latency: { max: "< 32s" } }
  - { timeToRecover: "< 35s" }
expect: pass
