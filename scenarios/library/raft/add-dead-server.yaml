# yaml-language-server: $schema=../../scenario.schema.json
name: raft-add-dead-server
about: One spare is dead when it is to be added, and the leader cannot reach another. Both commands are refused, and a third spare joins afterwards.
seed: 1
duration: 20s
system: { protocol: raft, nodes: 3, spares: 3 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 50/s, timeout: 1s }
faults:
  - { at: 1s, crash: { target: n4 } }
  - { at: 2s, add: { target: n4 } }
  - { at: 7s, for: 6s, partition: { isolate: n5 } }
  - { at: 8s, add: { target: n5 } }
  - { at: 15s, add: { target: n6 } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 99% } }
  - { facts: { AddGivenUp: ">= 2" } } # n4 and n5
  - { facts: { CaughtUp: ">= 1" } } # n6
expect: pass
