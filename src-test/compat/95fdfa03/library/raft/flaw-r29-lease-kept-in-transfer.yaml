# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r29-lease-kept-in-transfer
about: A leader keeps serving lease reads during a leadership transfer, unaware that the target already leads (openraft, pull request 1748).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R29, config: { reads: lease } }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 6, rate: 200/s, keys: { count: 2 }, timeout: 1s }
faults:
  - { every: 1s, from: 1s, for: 400ms, transfer: { target: follower } }
  # TimeoutNow has been sent, but the leader does not receive the target's vote request.
  - { each: { fact: TransferStarted, chance: 100%, after: 1ms..10ms }, for: 300ms, partition: { isolate: reporter } }
fuzz: { config: { sessions: 0, reads: lease, clientRetry: 50ms }, keep: [faults] }
expect: { violation: linearizable }
