# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-exactly-once
about: >-
  Does a consume-transform-produce loop write duplicates when it is killed? Not with transactions. Records are processed
  again, but each has one committed output.
seed: 1
duration: 90s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    topics: { orders: {}, invoices: {} }
    groups: { billing: { topic: orders, output: invoices, exactlyOnce: true } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 10/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { on: { fact: Processed, node: r1, nth: 100 }, for: 5s, kill: { target: r1 } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { duplicated: "<= 0" } }
  - { log: { skipped: "<= 0" } }
  - { log: { stall: "< 50s" } }
expect: pass
