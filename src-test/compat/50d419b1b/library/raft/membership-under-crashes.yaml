# yaml-language-server: $schema=../../scenario.schema.json
name: raft-membership-under-crashes
about: Members come and go while servers crash and are cut off.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, spares: 2 }
network: { latency: 1ms..10ms, loss: 0.5%, duplicate: 0.5% }
workload: { service: kv, clients: 6, rate: 100/s, timeout: 1s }
faults:
  - { every: 6s, from: 2s, for: 4s, add: { target: spare } }
  - { every: 6s, from: 5s, for: 4s, remove: { target: { random: 1 } } }
  - { every: 9s, from: 8s, for: 4s, replace: { target: { random: 1 } } }
  - { random: 15/m, stability: 500ms, for: 500ms..2s, crash: { target: { random: 1 } } }
  - { random: 15/m, stability: 500ms, for: 500ms..2s, partition: { isolate: { random: 1 } } }
checks:
  - linearizable
  - raft
  - { facts: { CaughtUp: ">= 5" } } # servers that became voters
  - { facts: { Removed: ">= 5" } }
  - { facts: { Recovered: ">= 10" } } # seven starts, and the restarts
expect: pass
