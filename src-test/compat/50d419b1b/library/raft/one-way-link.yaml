# yaml-language-server: $schema=../../scenario.schema.json
name: raft-one-way-link
about: n1 hears everyone and is heard by nobody, then the other way round. Without pre-vote, the deaf n1 keeps raising the term and deposes one leader after the other, which delays operations but is safe.
seed: 1
duration: 50s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 8s, for: 10s, partition: { oneWay: { from: [n1], to: [n2, n3, n4, n5] } } }
  - { at: 28s, for: 10s, partition: { oneWay: { from: [n2, n3, n4, n5], to: [n1] } } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 60% } }
  - { facts: { BecameLeader: ">= 10" } }
expect: pass
