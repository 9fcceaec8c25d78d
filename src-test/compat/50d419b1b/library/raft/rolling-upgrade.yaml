# yaml-language-server: $schema=../../scenario.schema.json
name: raft-rolling-upgrade
about: One server after the other stops and comes back with pre-vote and check-quorum, which the others do not know yet.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 3, upgrade: { preVote: true, checkQuorum: true } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 6, rate: 200/s, timeout: 1s }
faults:
  - { at: 5s, for: 2s, upgrade: { target: n1 } }
  - { at: 15s, for: 2s, upgrade: { target: n2 } }
  - { at: 25s, for: 2s, upgrade: { target: n3 } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { facts: { Recovered: ">= 6" } } # three starts and three upgrades
  - { facts: { BecamePreCandidate: ">= 1" } } # an upgraded server uses pre-vote
expect: pass
