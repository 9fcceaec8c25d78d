# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r32-disturbed-leader
about: Without pre-vote, servers that cannot hear the leader depose it for ever, although a majority is fully connected (Howard and Abraham, 2020).
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, flaw: R32, config: { preVote: true, checkQuorum: true } }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  - at: 5s
    for: 30s
    partition: { links: [[n4, n1], [n4, n3], [n4, n5], [n5, n1], [n5, n2]] }
checks: [linearizable, raft, { latency: { p90: "< 20ms" } }]
# Where no more than a core heals, whoever hears only some of it is a trouble to the end.
fuzz:
  nodes: { between: [5, 7] }
  config: { preVote: { oneOf: [true] }, checkQuorum: { oneOf: [true] } }
  faults: [partition, crash]
expect: { violation: latency.p90 }
