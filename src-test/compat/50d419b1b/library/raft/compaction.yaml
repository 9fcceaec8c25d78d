# yaml-language-server: $schema=../../scenario.schema.json
name: raft-compaction
about: Servers take a snapshot every twenty entries and compact the log; they crash, restart and recover from their snapshots.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, config: { snapshotEvery: 20 } }
network: { latency: 1ms..5ms, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 100/s, keys: { count: 16, distribution: zipf }, mix: { get: 40%, put: 50%, cas: 10% }, timeout: 1s }
faults:
  - { every: 6s, from: 4s, for: 1s, crash: { target: { random: 1 } } }
checks:
  - linearizable
  - raft
  - { facts: { SnapshotLoaded: ">= 10" } } # one for each restart
expect: pass
