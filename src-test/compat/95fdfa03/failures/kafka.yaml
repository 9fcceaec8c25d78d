# kafka/candidate-completeness is broken: b3 can be elected for events-0, but lacks the committed record at offset 13
# Run it: ./faultline replay min/kafka.yaml
# Shrink further: ./faultline shrink min/kafka.yaml
name: kafka-flaw-a03-truncates-to-high-watermark-minimal
semantics: 5
duration: 11.623864165s
system:
  protocol: kafka
  nodes: { brokers: 3, controllers: 3, consumers: 0 }
  config: { broker: { "default.replication.factor": 3, "min.insync.replicas": 2 } }
  flaw: A03
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: { userTimeout: 925s } }
workload: { clients: 1, rate: 20/s, keys: { count: 1000, distribution: uniform }, timeout: 120s }
operations:
  - { at: 2.110741795s, client: c1, send: { key: k451 } }
  - { at: 2.220779257s, client: c1, send: { key: k659 } }
  - { at: 2.257769394s, client: c1, send: { key: k384 } }
  - { at: 2.281263004s, client: c1, send: { key: k753 } }
  - { at: 2.508508158s, client: c1, send: { key: k528 } }
  - { at: 2.51930736s, client: c1, send: { key: k790 } }
  - { at: 2.526721739s, client: c1, send: { key: k59 } }
  - { at: 2.609744327s, client: c1, send: { key: k693 } }
  - { at: 2.692462967s, client: c1, send: { key: k950 } }
  - { at: 2.748721968s, client: c1, send: { key: k819 } }
  - { at: 2.819556668s, client: c1, send: { key: k878 } }
  - { at: 2.854460416s, client: c1, send: { key: k399 } }
  - { at: 2.92754897s, client: c1, send: { key: k913 } }
  - { at: 2.988298027s, client: c1, send: { key: k991 } }
faults:
  - { at: 2.994861785s, crash: { target: b1 } }
checks: [kafka/candidate-completeness]
found:
  check: kafka/candidate-completeness
  version: 0.1.0+95fdfa0
  witness:
    - b1 leads the first partition in epoch 0
    - b1 committed events-0 up to offset 14 in epoch 0
    - b3 truncated events-0 to offset 13
