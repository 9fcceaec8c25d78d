# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-combined-nodes
about: >-
  What if two of three combined nodes die? They are the majority of the controllers, so no leader is elected
  and no in-sync set shrinks, even with min.insync.replicas=1.
seed: 1
duration: 55s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { process.roles: "broker,controller", num.partitions: 3, default.replication.factor: 3 }
network: { latency: 1ms }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 } }
measure: { from: 10s }
faults:
  - { at: 15s, for: 25s, kill: { target: [b1, b2] } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { leaderless: "< 45s" } }
  - { timeToRecover: "< 45s" }
expect: pass
