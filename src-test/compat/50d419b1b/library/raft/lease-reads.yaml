# yaml-language-server: $schema=../../scenario.schema.json
name: raft-lease-reads
about: Leaders answer reads on their own as long as a lease lasts; clocks drift up to the declared bound, leaders are cut off and transfer leadership, and no stale value is read.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { reads: lease, clockError: 20%, checkQuorum: true, clientRetry: 50ms } }
network: { latency: 1ms..5ms, loss: 0.1% }
clocks: { drift: 20% }
workload: { service: kv, clients: 8, rate: 400/s, keys: { count: 4 }, mix: { get: 90%, put: 10% }, timeout: 1s }
faults:
  - { every: 5s, from: 2s, for: 1s, partition: { isolate: leader } }
  - { every: 4s, from: 1s, for: 2s, transfer: { target: follower } }
  - { every: 7s, from: 3s, for: 500ms, crash: { target: follower } }
  - { every: 3s, from: 1s, for: 1s, clock: { target: leader, drift: -20% } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 90% } }
  - { latency: { p50: "< 20ms" } } # by read index, each read would wait for a round of heartbeats
  - { facts: { ReadByLease: ">= 10" } } # leaders that used their lease
  - { facts: { TransferStarted: ">= 10" } }
expect: pass
