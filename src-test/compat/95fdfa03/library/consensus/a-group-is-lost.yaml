# yaml-language-server: $schema=../../scenario.schema.json
name: consensus-a-group-is-lost
about: A group of three and one server of each other group are down; the four left are no majority of nine, and they decide.
seed: 1
duration: 20s
system:
  protocol: consensus
  nodes: 9
  config: { quorum: { groups: [[n1, n2, n3], [n4, n5, n6], [n7, n8, n9]] } }
workload: { service: decision, clients: 6, rate: 50/s, keys: { count: 2000 }, timeout: 1s }
faults:
  # Two servers in each of two groups are left. The fault budget is lower because it must hold for any choice of servers.
  - { at: 5s, for: 10s, crash: { target: [n1, n2, n3, n4, n7] } }
checks: [linearizable, consensus, { availability: { atLeast: 95% } }]
expect: pass
