# yaml-language-server: $schema=../../scenario.schema.json
name: kafka-slow-batch
about: >-
  What if a batch outlasts max.poll.interval.ms? The consumer leaves the group, cannot commit, and gets the same records
  again. A lower max.poll.records cures it.
seed: 1
duration: 150s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 1 }
  config:
    broker: { default.replication.factor: 3, min.insync.replicas: 2 }
    # The default of 5 minutes behaves the same with 30 times the processing time.
    consumer: { max.poll.interval.ms: 10s }
    groups: { app: { processing: 30ms } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: true }
workload: { clients: 1, rate: 20/s, keys: { count: 1000 }, timeout: 2m }
measure: { from: 10s }
faults:
  # The backlog fills a poll: 500 records take 15 s.
  - { at: 0s, for: 30s, kill: { target: r1 } }
checks: [kafka]
# The group begins at offset 0, like one that existed before, so that its consumer has a backlog.
diagnostics: { ignore: [kafka/initial-offset] }
# The check exists only while a full poll is too long, so try a cure with --set expect=null.
expect: { violation: kafka/no-eviction-loop }
