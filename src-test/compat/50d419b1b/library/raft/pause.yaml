# yaml-language-server: $schema=../../scenario.schema.json
name: raft-pause
about: Leaders freeze for seconds, as in a long garbage collection, and wake up believing that they still lead.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { every: 12s, from: 6s, for: 3s, pause: { target: leader } }
  - { at: 50s, for: 5s, pause: { target: follower } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { facts: { BecameLeader: ">= 6" } } # the first, and one for each pause of a leader
  - { facts: { Truncated: ">= 1" } } # a woken leader accepted writes that it could not commit
expect: pass
