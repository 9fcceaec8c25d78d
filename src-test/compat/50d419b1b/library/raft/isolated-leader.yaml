# yaml-language-server: $schema=../../scenario.schema.json
name: raft-isolated-leader
about: Each time the leader is cut off from the other servers but not from its clients, a new one takes over and no stale value is read.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { every: 10s, from: 5s, for: 4s, partition: { isolate: leader } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 90% } }
  - { facts: { BecameLeader: ">= 7" } } # the first, and one for each partition
expect: pass
