# yaml-language-server: $schema=../../scenario.schema.json
name: raft-follower-reads
about: Clients read from any server, which asks the leader for a read index; servers are cut off, stop and transfer leadership, and no stale value is read.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { followerReads: true, preVote: true, checkQuorum: true, clientRetry: 50ms } }
network: { latency: 1ms..5ms, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 4 }, mix: { get: 80%, put: 20% }, timeout: 1s }
faults:
  - { every: 5s, from: 2s, for: 1s, partition: { isolate: { random: 1 } } }
  - { every: 4s, from: 1s, for: 2s, transfer: { target: follower } }
  - { every: 7s, from: 3s, for: 500ms, crash: { target: { random: 1 } } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 90% } }
  - { messages: { ReadIndex: ">= 1000" } }
  - { facts: { TransferStarted: ">= 10" } }
expect: pass
