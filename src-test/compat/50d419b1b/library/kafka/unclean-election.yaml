# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-unclean-election
about: >-
  What does unclean leader election buy? The partition is back before its last in-sync replica, without the records that
  only that replica has.
seed: 1
duration: 70s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 1, unclean.leader.election.enable: true }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 12s, for: 13s, stop: { target: [b2, b3] } }
  - { at: 22s, for: 33s, kill: { target: b1 } }
checks:
  - kafka
  - { log: { leaderless: "< 10.5s" } }
  - { log: { lost: "< 300" } }
  - { timeToRecover: "< 15s" }
expect: pass
