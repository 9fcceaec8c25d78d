# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r23-unusable-snapshot
about: A slow follower needs a snapshot, the leader that took one is gone, and the next leader cannot use its own (camunda#4451).
seed: 1
duration: 20s
system: { protocol: raft, nodes: 3, flaw: R23, config: { snapshotEvery: 5 } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 50/s, timeout: 1s }
faults:
  - { at: 5s, for: 14s, partition: { isolate: follower } }
  - { at: 18s, crash: { target: leader } }
# The leader must be gone before the follower is back, and clients wait from then on.
diagnostics: { ignore: [faults/beyond-budget, load/clients-behind] }
expect: { violation: liveness }
