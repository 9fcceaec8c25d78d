# yaml-language-server: $schema=../../scenario.schema.json
name: raft-replace-dead-node
about: A server loses its disk and stays inactive until an operator replaces it with a spare; another restarts with a blank disk and rejoins as a new member.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 3, spares: 1 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 6, rate: 200/s, timeout: 1s }
faults:
  - { at: 5s, for: 2s, wipe: { target: n2 } }
  - { at: 10s, for: 5s, replace: { target: n2, by: n4 } }
  - { at: 20s, for: 1s, wipe: { target: n3 } }
  - { at: 25s, for: 5s, replace: { target: n3, by: n3 } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { facts: { FoundBlankDisk: ">= 3" } } # the spare, n2 and n3
  - { facts: { CaughtUp: ">= 2" } } # n4, and n3 with its new disk
expect: pass
