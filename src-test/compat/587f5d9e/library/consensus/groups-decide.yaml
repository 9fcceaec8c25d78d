# yaml-language-server: $schema=../../scenario.schema.json
name: consensus-groups-decide
about: Nine servers in three groups vote inside their groups, groups vote between each other, and two groups of three decide.
seed: 1
duration: 20s
system:
  protocol: consensus
  nodes: 9
  config: { quorum: { groups: [[n1, n2, n3], [n4, n5, n6], [n7, n8, n9]] } }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: decision, clients: 6, rate: 50/s, keys: { count: 2000 } }
# One decision takes 5 messages for each server and one for each group, and two with the client: 50 of them.
checks: [linearizable, consensus, { availability: { atLeast: 99.9% } }, { messagesPerOperation: "< 60" }]
expect: pass
