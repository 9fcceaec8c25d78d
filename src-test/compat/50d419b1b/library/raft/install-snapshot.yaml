# yaml-language-server: $schema=../../scenario.schema.json
name: raft-install-snapshot
about: A follower that was cut off for long gets the leader's snapshot in small chunks over a slow and lossy network, while the others serve.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, config: { snapshotEvery: 10, snapshotChunk: 4 } }
network: { latency: 5ms..20ms, loss: 1%, duplicate: 2% }
workload: { service: kv, clients: 8, rate: 30/s, keys: { count: 64 }, mix: { get: 30%, put: 70% }, timeout: 2s }
faults:
  - { every: 20s, from: 5s, for: 10s, partition: { isolate: follower } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 99.9% } }
  - { facts: { BecameCandidate: ">= 50" } } # a follower that is cut off keeps timing out
  - { facts: { SnapshotInstalled: ">= 3" } }
  - { messages: { SnapshotWanted: ">= 100" } } # requests for the next chunk
expect: pass
