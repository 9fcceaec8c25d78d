# yaml-language-server: $schema=../../scenario.schema.json
name: raft-failing-disk
about: The leader's disk refuses to sync, then a follower's disk is full; each stops rather than acknowledge what it cannot keep.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 8s, for: 5s, disk: { target: leader, fail: true } }
  - { at: 22s, for: 5s, disk: { target: follower, full: true } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 98% } }
  - { facts: { Recovered: ">= 7" } } # five starts, and a restart of each server that stopped
expect: pass
