# yaml-language-server: $schema=../../scenario.schema.json
name: raft-three-regions
about: Five servers on three continents go on when a region is cut off, because none has a majority; only the clients in that region wait.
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
checks:
  - linearizable
  - raft
  - { outcomes: { timedOut: ">= 3%" } } # the clients in west-europe
  - { availability: { atLeast: 85% } }
# The clients that are cut off fall behind; the availability gate counts what they never start.
diagnostics: { ignore: [load/clients-behind] }
expect: pass
