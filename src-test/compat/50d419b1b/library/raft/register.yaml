# yaml-language-server: $schema=../../scenario.schema.json
name: raft-register
about: Sixteen clients in a closed loop race for a single register with compare-and-set while leaders crash.
seed: 1
duration: 20s
system: { protocol: raft, nodes: 3, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: register, clients: 16, keys: { count: 1, distribution: uniform }, mix: { read: 40%, write: 30%, cas: 30% }, timeout: 1s }
faults:
  - { every: 5s, from: 3s, for: 1s, crash: { target: leader } }
checks:
  - linearizable
  - raft
  - { facts: { BecameLeader: ">= 5" } } # the first, and one for each crash
expect: pass
