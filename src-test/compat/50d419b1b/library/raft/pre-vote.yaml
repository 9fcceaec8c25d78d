# yaml-language-server: $schema=../../scenario.schema.json
name: raft-pre-vote
about: Servers that are cut off for a while come back without raising the term, so that the leader stays and nothing is interrupted.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { preVote: true } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } } }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { every: 4s, from: 2s, for: 2s, partition: { isolate: follower } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 99% } }
  - { latency: { p99: "< 100ms" } }
  - { facts: { BecamePreCandidate: ">= 10" } } # the isolated servers time out
  - { facts: { BecameLeader: "<= 1" } }
expect: pass
