name: kafka
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 11fbc0ddcd37d986, generated: true }
semantics: 8
seed: 1
duration: 30s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 2 }
  spares: 0
  config:
    broker:
      "num.partitions": 3
      "default.replication.factor": 3
      "min.insync.replicas": 2
      "unclean.leader.election.enable": false
      "replica.lag.time.max.ms": 30000
      "replica.fetch.wait.max.ms": 500
      "replica.fetch.backoff.ms": 1000
      "replica.fetch.max.bytes": 1048576
      "replica.socket.timeout.ms": 30000
      "request.timeout.ms": 30000
      "replica.high.watermark.checkpoint.interval.ms": 5000
      "broker.heartbeat.interval.ms": 2000
      "broker.session.timeout.ms": 9000
      "controller.quorum.fetch.timeout.ms": 2000
      "controller.quorum.election.timeout.ms": 1000
      "controlled.shutdown.enable": true
      "auto.leader.rebalance.enable": true
      "leader.imbalance.check.interval.seconds": 300
      "log.flush.interval.messages": 9223372036854775807
      "log.retention.hours": 168
      "log.retention.bytes": -1
      "log.segment.bytes": 1073741824
      "log.roll.hours": 168
      "log.retention.check.interval.ms": 300000
      "message.max.bytes": 1048588
      "log.message.timestamp.type": CreateTime
      "log.message.timestamp.after.max.ms": 3600000
      "offsets.topic.replication.factor": 3
      "transaction.state.log.replication.factor": 3
      "transaction.state.log.min.isr": 2
      "transaction.max.timeout.ms": 900000
      "transaction.abort.timed.out.transaction.cleanup.interval.ms": 10000
      "offsets.commit.timeout.ms": 5000
      "group.initial.rebalance.delay.ms": 3000
      "group.min.session.timeout.ms": 6000
      "group.max.session.timeout.ms": 1800000
      "group.consumer.assignment.interval.ms": 1000
      "group.consumer.heartbeat.interval.ms": 5000
      "group.consumer.min.heartbeat.interval.ms": 5000
      "group.consumer.max.heartbeat.interval.ms": 15000
      "group.consumer.session.timeout.ms": 45000
      "group.consumer.min.session.timeout.ms": 45000
      "group.consumer.max.session.timeout.ms": 60000
      "eligible.leader.replicas.version": 1
      "transaction.version": 2
    producer:
      acks: all
      retries: 2147483647
      "max.in.flight.requests.per.connection": 5
      "linger.ms": 5
      "batch.size": 16384
      "buffer.memory": 33554432
      "max.block.ms": 60000
      "max.request.size": 1048576
      "transaction.timeout.ms": 60000
      "request.timeout.ms": 30000
      "retry.backoff.ms": 100
      "retry.backoff.max.ms": 1000
      "socket.connection.setup.timeout.ms": 10000
      "socket.connection.setup.timeout.max.ms": 30000
      "metadata.max.age.ms": 300000
    consumer:
      "group.protocol": classic
      "max.poll.interval.ms": 300000
      "max.poll.records": 500
      "auto.commit.interval.ms": 5000
      "auto.offset.reset": latest
      "fetch.max.wait.ms": 500
      "fetch.min.bytes": 1
      "max.partition.fetch.bytes": 1048576
      "default.api.timeout.ms": 60000
      "request.timeout.ms": 30000
      "retry.backoff.ms": 100
      "retry.backoff.max.ms": 1000
      "socket.connection.setup.timeout.ms": 10000
      "socket.connection.setup.timeout.max.ms": 30000
      "metadata.max.age.ms": 300000
    topics: {}
    groups: {}
    recordBytes: 100
    writeback: 30s
    leaderChange: { lognormal: { median: 11ms, p99: 51ms } }
    commitInterval: 100ms
    aborts: 0%
    racks: {}
    appendTime: 100us
network:
  latency: 1ms
  loss: 0%
  duplicate: 0%
  corrupt: 0%
  fifo: false
  checksums: true
  tcp: { userTimeout: 925s }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: records
  clients: 2
  open: unlimited
  rate: 2/s
  keys: { count: 16, distribution: uniform }
  mix: { send: 100% }
  timeout: 120s
faults:
  - { id: crash-6s, at: 6s, for: 6s, crash: { target: b1 } }
  - { id: partition-18s, at: 18s, for: 3s, partition: { isolate: b2 } }
  - { id: slow-24s, at: 24s, for: 3s, slow: { target: b2, factor: 5x, by: 0s } }
checks: [kafka]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
