# yaml-language-server: $schema=../../scenario.schema.json
name: raft-bridge
about: A follower is the only server that both halves can talk to. The half that cannot hear the leader deposes it through that follower, but whoever leads has a majority within reach.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 8s, for: 16s, partition: { bridge: follower } }
checks:
  - linearizable
  - raft
  - { facts: { BecameLeader: ">= 2" } }
  - { availability: { atLeast: 99% } }
expect: pass
