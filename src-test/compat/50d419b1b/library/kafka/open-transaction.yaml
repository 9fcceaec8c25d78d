# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-open-transaction
about: >-
  Why do read_committed consumers stall while brokers are healthy? A dead producer's open transaction blocks the
  partition until transaction.timeout.ms, 60 s, has passed.
seed: 1
duration: 100s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    producer: { transactional.id: app }
    consumer: { isolation.level: read_committed }
    commitInterval: 2s
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 2, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { on: { fact: TransactionEnded, node: c1, nth: 7, after: 1.5s }, kill: { target: c1 } }
checks:
  - kafka
  - { log: { stall: "< 72s" } }
  - { log: { abortedVisible: "<= 0" } }
# The application starts a new producer in the end. One that only paused would stay fenced.
diagnostics: { ignore: [kafka/fenced-producer] }
expect: pass
