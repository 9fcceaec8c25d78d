# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-power-loss
about: >-
  Does acks=all survive a power loss of all brokers? No, records in the page cache are lost, unless
  log.flush.interval.messages is 1.
seed: 1
duration: 50s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 20s, for: 5s, crash: { target: brokers } }
checks:
  - kafka
  - { log: { lost: "< 500" } }
  - { timeToRecover: "< 20s" }
# The logs are tiny, so a broker recovers them at once. After an unclean shutdown, a real one can need minutes.
diagnostics: { ignore: [kafka/log-recovery] }
expect: pass
