# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-two-brokers-down
about: What if two of three brokers die? Writes are refused and retried until a second replica is back, and nothing is lost.
seed: 1
duration: 60s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  - { at: 15s, for: 30s, kill: { target: [b2, b3] } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { duplicated: "<= 0" } }
  - { timeToRecover: "< 35s" }
# The logs are tiny, so a broker recovers them at once. After an unclean shutdown, a real one can need minutes.
diagnostics: { ignore: [kafka/log-recovery] }
expect: pass
