# yaml-language-server: $schema=../../scenario.schema.json
name: raft-add-server
about: Two spares join a system of three, which tolerates two crashes afterwards.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 3, spares: 2 }
network: { latency: 1ms..5ms, loss: 0.1% }
workload: { service: kv, clients: 6, rate: 200/s, timeout: 1s }
faults:
  - { at: 5s, for: 5s, add: { target: n4 } }
  - { at: 10s, for: 5s, add: { target: n5 } }
  - { at: 20s, for: 10s, crash: { target: [n1, n2] } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { facts: { CaughtUp: ">= 2" } } # each spare gets the log before it votes
expect: pass
