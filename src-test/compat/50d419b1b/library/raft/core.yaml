# yaml-language-server: $schema=../../scenario.schema.json
name: raft-core
about: With pre-vote and check-quorum a connected majority is enough; the other servers stay down or only partly connected until the end.
seed: 1
duration: 10s
system: { protocol: raft, nodes: 5, config: { preVote: true, checkQuorum: true } }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
recovery: core
faults:
  - { at: 2s, for: 3s, partition: { isolate: leader } }
  - { at: 5s, partition: { links: [[n4, n1], [n4, n3], [n4, n5], [n5, n1], [n5, n2]] } }
  - { at: 8s, for: 10s, crash: { target: n5 } }
checks:
  - linearizable
  - raft
  - { facts: { LostQuorum: ">= 1" } } # check-quorum deposes the isolated leader
  - { facts: { BecameCandidate: "<= 10" } } # pre-vote keeps the others from starting elections
expect: pass
