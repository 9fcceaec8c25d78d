# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-last-replica-standing
about: >-
  What if the last in-sync replica loses power? The partition waits for an eligible leader replica and loses nothing.
  With eligible.leader.replicas.version=0 it loses records.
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
  - { at: 12s, for: 28s, stop: { target: b3 } }
  - { at: 16s, for: 24s, stop: { target: b2 } }
  - { at: 22s, for: 3s, crash: { target: b1 } }
checks:
  - kafka
  - { log: { lost: "<= 0" } }
  - { log: { duplicated: "<= 0" } }
  - { timeToRecover: "< 30s" }
# The logs are tiny, so a broker recovers them at once. After an unclean shutdown, a real one can need minutes.
diagnostics: { ignore: [kafka/log-recovery] }
expect: pass
