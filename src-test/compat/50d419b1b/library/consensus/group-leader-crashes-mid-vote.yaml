# yaml-language-server: $schema=../../scenario.schema.json
name: consensus-group-leader-crashes-mid-vote
about: Two of three group leaders crash while they gather votes. In each group, the next member requests the same votes and forwards them.
seed: 1
duration: 10s
system:
  protocol: consensus
  nodes: 9
  config: { quorum: { groups: [[n1, n2, n3], [n4, n5, n6], [n7, n8, n9]] } }
network: { latency: 1ms }
workload: { service: decision, clients: 60, rate: 20/s, keys: { count: 1000 }, timeout: 1s }
faults:
  # n1 has begun a ballot, and the members' votes are in flight to n4 and n7. Its own group alone cannot decide.
  - { on: { fact: BallotStarted, node: n1, after: 3ms }, for: 2s, crash: { target: [n4, n7] } }
checks:
  - linearizable
  - consensus
  - { availability: { atLeast: 100% } }
  - { latency: { max: "< 500ms" } }
  - { facts: { TookOver: ">= 2" } }
expect: pass
