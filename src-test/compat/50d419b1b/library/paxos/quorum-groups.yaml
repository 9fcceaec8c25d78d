# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-quorum-groups
about: Three groups of three decide by two servers in each of two groups, so a whole group may be lost.
seed: 1
duration: 20s
system:
  protocol: paxos
  nodes: 9
  config: { proposers: [n4, n5, n6, n7, n8, n9], learners: [n4, n5], thrifty: true, quorum: { groups: [[n1, n2, n3], [n4, n5, n6], [n7, n8, n9]] } }
workload: { service: decision, clients: 6, rate: 50/s, keys: { count: 5000 }, timeout: 1s }
faults:
  - { at: 5s, for: 10s, crash: { target: [n1, n2, n3] } }
# Four servers are enough, where a majority takes five: 16 messages and up to 4.
checks:
  - linearizable
  - paxos
  - { availability: { atLeast: 99% } }
  - { messagesPerOperation: "< 21" }
  - { latency: { p90: "< 10ms" } }
  # Nine servers start, and three of them restart.
  - { facts: { Started: ">= 12" } }
expect: pass
