# yaml-language-server: $schema=../../scenario.schema.json
name: raft-lease-reads-members
about: Leaders answer reads by lease while servers are replaced, the leader among them, and leaders are cut off in between; a lease depends on the current voters.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 3, spares: 2, config: { reads: lease, checkQuorum: true, preVote: true, clientRetry: 50ms } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 4 }, mix: { get: 80%, put: 20% }, timeout: 1s }
faults:
  - { at: 5s, for: 5s, replace: { target: leader, by: n4 } }
  - { at: 12s, for: 5s, members: { target: [n3, n4, n5] } }
  - { at: 20s, for: 5s, replace: { target: leader, by: n1 } }
  - { at: 28s, for: 5s, add: { target: n2 } }
  - { every: 4s, from: 3s, for: 1s, partition: { isolate: leader } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 85% } }
  - { facts: { ReadByLease: ">= 8" } } # leaders that used their lease
  - { facts: { CaughtUp: ">= 3" } } # servers that became voters
expect: pass
