# yaml-language-server: $schema=../../scenario.schema.json
name: raft-three-regions
about: Five servers on three continents go on when any one region is cut off; only the clients in that region wait.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5 }
network:
  latency: { lognormal: { median: 500us, p99: 3ms } }
  regions: { west-europe: [n1, n2], east-us: [n3, n4], japan-east: [n5] }
  matrix: azure
workload: { service: kv, clients: 30, rate: 15/s, timeout: 3s }
faults:
  - { at: 20s, for: 20s, partition: [west-europe, [east-us, japan-east]] }
checks: [linearizable, raft, { availability: { atLeast: 70% } }]
expect: pass
