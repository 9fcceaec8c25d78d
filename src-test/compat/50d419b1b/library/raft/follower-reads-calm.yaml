# yaml-language-server: $schema=../../scenario.schema.json
name: raft-follower-reads-calm
about: Servers take 400us for each message; follower reads, which batch several reads into one ReadIndex request, keep up where the leader alone could not.
seed: 1
duration: 20s
system: { protocol: raft, nodes: 5, config: { followerReads: true }, serviceTime: 400us }
network: { latency: 1ms }
workload: { service: kv, clients: 40, rate: 2000/s, mix: { get: 100% }, timeout: 1s }
checks: [linearizable, raft, { latency: { p90: "< 100ms" } }]
expect: pass
