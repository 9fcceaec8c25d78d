# yaml-language-server: $schema=../../scenario.schema.json
name: raft-remove-leader
about: The leader is removed again and again, and later added back as a follower; each time the rest elect a new one.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 6, rate: 200/s, timeout: 1s }
faults:
  - { every: 8s, from: 4s, for: 3s, remove: { target: leader } }
  - { every: 8s, from: 8s, for: 3s, add: { target: spare } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { facts: { BecameLeader: ">= 6" } } # the first, and one for each removal
  - { facts: { CaughtUp: ">= 4" } } # the removed servers that became voters again
expect: pass
