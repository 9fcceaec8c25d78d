# yaml-language-server: $schema=../../scenario.schema.json
name: raft-learners
about: Learners get the log and have no vote; their crashes cost nothing, and one of them becomes a voter.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 3, spares: 2 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 6, rate: 200/s, timeout: 1s }
faults:
  - { at: 5s, for: 5s, add: { target: n4, learner: true } }
  - { at: 10s, for: 5s, add: { target: n5, learner: true } }
  - { at: 15s, for: 5s, crash: { target: [n4, n5] } }
  - { at: 25s, for: 5s, add: { target: n4 } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 99% } }
  - { facts: { CaughtUp: ">= 1" } } # a learner catches up before it becomes a voter,
  - { facts: { CaughtUp: "<= 1" } } # and the other one remains a learner
  - { facts: { BecameLeader: "<= 1" } }
expect: pass
