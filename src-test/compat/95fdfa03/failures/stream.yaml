# stream/commit-after-checkpoint is broken: a sink began to commit sink-0-2 before checkpoint 2 was complete
# Run it: ./faultline replay min/stream.yaml
# Shrink further: ./faultline shrink min/stream.yaml
name: stream-flaw-j05-commits-before-checkpoint-minimal
semantics: 5
duration: 2.239198715s
system:
  protocol: stream
  nodes: { taskmanagers: 3, jobmanagers: 1, brokers: 3, controllers: 1 }
  config:
    flink: { "parallelism.default": 2, "execution.checkpointing.interval": 2s }
    uploadTime: 500ms
    "sink.delivery-guarantee": exactly-once
    downstreamIsolation: read_committed
    broker: { "num.partitions": 2, "default.replication.factor": 3, "min.insync.replicas": 2 }
  flaw: J05
network: { latency: { lognormal: { median: 1ms, p99: 4ms } }, tcp: { userTimeout: 925s } }
workload: { clients: 1, rate: 20/s, keys: { count: 10, distribution: uniform }, timeout: 120s }
operations:
  - { at: 8.480701ms, client: c1, send: { key: k3 } }
  - { at: 101.719431ms, client: c1, send: { key: k4 } }
  - { at: 117.169444ms, client: c1, send: { key: k1 } }
  - { at: 230.014847ms, client: c1, send: { key: k5 } }
  - { at: 247.691447ms, client: c1, send: { key: k5 } }
  - { at: 263.667257ms, client: c1, send: { key: k4 } }
  - { at: 265.664838ms, client: c1, send: { key: k5 } }
  - { at: 311.446302ms, client: c1, send: { key: k7 } }
  - { at: 418.579695ms, client: c1, send: { key: k9 } }
  - { at: 447.914018ms, client: c1, send: { key: k5 } }
  - { at: 471.901833ms, client: c1, send: { key: k10 } }
  - { at: 517.226132ms, client: c1, send: { key: k3 } }
  - { at: 537.168391ms, client: c1, send: { key: k6 } }
  - { at: 549.04242ms, client: c1, send: { key: k7 } }
  - { at: 557.878991ms, client: c1, send: { key: k5 } }
  - { at: 639.773786ms, client: c1, send: { key: k2 } }
  - { at: 724.735623ms, client: c1, send: { key: k1 } }
  - { at: 743.789191ms, client: c1, send: { key: k1 } }
  - { at: 755.374187ms, client: c1, send: { key: k5 } }
  - { at: 898.667962ms, client: c1, send: { key: k2 } }
  - { at: 933.141611ms, client: c1, send: { key: k5 } }
  - { at: 964.638081ms, client: c1, send: { key: k7 } }
  - { at: 1.055689076s, client: c1, send: { key: k7 } }
  - { at: 1.083636334s, client: c1, send: { key: k4 } }
  - { at: 1.143052705s, client: c1, send: { key: k1 } }
  - { at: 1.153607911s, client: c1, send: { key: k9 } }
  - { at: 1.165267192s, client: c1, send: { key: k9 } }
  - { at: 1.178524793s, client: c1, send: { key: k8 } }
  - { at: 1.184544267s, client: c1, send: { key: k3 } }
  - { at: 1.238290655s, client: c1, send: { key: k10 } }
  - { at: 1.239288604s, client: c1, send: { key: k8 } }
  - { at: 1.401487134s, client: c1, send: { key: k1 } }
  - { at: 1.450885781s, client: c1, send: { key: k8 } }
  - { at: 1.451235015s, client: c1, send: { key: k8 } }
  - { at: 1.524033397s, client: c1, send: { key: k2 } }
  - { at: 1.532376343s, client: c1, send: { key: k5 } }
  - { at: 1.611985736s, client: c1, send: { key: k9 } }
  - { at: 1.776653234s, client: c1, send: { key: k2 } }
  - { at: 1.887246173s, client: c1, send: { key: k3 } }
  - { at: 2.048107319s, client: c1, send: { key: k4 } }
  - { at: 2.07314389s, client: c1, send: { key: k4 } }
  - { at: 2.076903136s, client: c1, send: { key: k5 } }
  - { at: 2.110741795s, client: c1, send: { key: k5 } }
  - { at: 2.220779257s, client: c1, send: { key: k7 } }
checks: [stream/commit-after-checkpoint]
found:
  check: stream/commit-after-checkpoint
  version: 0.1.0+95fdfa0
  witness:
    - b1 leads the first partition in epoch 0
    - t1 pre-committed transaction sink-0-2 of checkpoint 2
    - t1 asked to commit transaction sink-0-2 of checkpoint 2
