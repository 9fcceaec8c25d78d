# yaml-language-server: $schema=../../scenario.schema.json
name: raft-partial-connection
about: n4 can talk to n2 only and n5 to n3 only; with pre-vote, servers that cannot hear the leader do not depose it (Howard and Abraham, 2020).
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { preVote: true, checkQuorum: true } }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  - at: 5s
    for: 30s
    partition: { links: [[n4, n1], [n4, n3], [n4, n5], [n5, n1], [n5, n2]] }
checks:
  - linearizable
  - raft
  - { latency: { p90: "< 20ms" } }
  - { facts: { BecamePreCandidate: ">= 50" } } # they keep trying
  - { facts: { BecameLeader: "<= 2" } } # the first leader may be one of them
expect: pass
