# yaml-language-server: $schema=../../scenario.schema.json
name: raft-full-turnover
about: Spares replace all three initial members, one after the other; clients and the operator, who knew only the first three, discover the new members through them.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, spares: 3 }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 100/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 8s, replace: { target: n1, by: n4 } }
  - { at: 18s, replace: { target: n2, by: n5 } }
  - { at: 28s, replace: { target: n3, by: n6 } }
  - { at: 40s, for: 500ms, crash: { target: leader } }
  - { at: 50s, transfer: { target: n5 } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 97% } }
  - { facts: { Removed: ">= 3" } }
expect: pass
