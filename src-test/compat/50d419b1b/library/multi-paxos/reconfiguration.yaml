# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-reconfiguration
about: Under load, spares are added, the leader is removed, and several members and then all of them are replaced at once. A configuration takes effect one window after its slot.
seed: 1
duration: 60s
system: { protocol: multi-paxos, nodes: 3, spares: 3 }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 6s, add: { target: n4 } }
  - { at: 14s, remove: { target: leader } }
  - { at: 22s, add: { target: n5 } }
  - { at: 30s, members: { target: [n4, n5, n6] } }
  - { at: 40s, members: { target: [n1, n2, n3] } }
  - { at: 50s, transfer: { target: n2 } }
checks:
  - linearizable
  - multi-paxos
  - { availability: { atLeast: 99% } }
  # Each of the six servers reports each of the five changes.
  - { facts: { MembersGovern: ">= 30" } }
expect: pass
