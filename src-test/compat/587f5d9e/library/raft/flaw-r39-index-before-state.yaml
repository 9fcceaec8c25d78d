# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r39-index-before-state
about: A crash between a snapshot's index and its state leaves the new index with the old state (etcd#13766).
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, flaw: R39, config: { snapshotEvery: 3 } }
network: { latency: 1ms..5ms }
disk: { sync: 2ms..20ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  - { each: { disk: before-sync, chance: 1% }, stability: 1s, for: 10ms..100ms, crash: { target: reporter } }
expect: { violation: raft/snapshots-agree }
