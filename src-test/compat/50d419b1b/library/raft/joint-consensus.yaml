# yaml-language-server: $schema=../../scenario.schema.json
name: raft-joint-consensus
about: All but one of the members change at once, through a joint configuration. They change back while a server is cut off, and then grow to five.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, spares: 2 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 6, rate: 200/s, timeout: 1s }
faults:
  - { at: 5s, for: 8s, members: { target: [n1, n4, n5] } }
  - { at: 5.1s, for: 2s, partition: { isolate: n4 } }
  - { at: 20s, for: 8s, members: { target: [n1, n2, n3] } }
  - { at: 20.2s, for: 2s, partition: { isolate: n1 } }
  - { at: 35s, for: 8s, members: { target: [n1, n2, n3, n4, n5] } }
  - { at: 45s, for: 5s, crash: { target: minority } }
checks:
  - linearizable
  - raft
  - { facts: { CaughtUp: ">= 6" } } # each change adds two servers
  - { facts: { Removed: ">= 4" } }
expect: pass
