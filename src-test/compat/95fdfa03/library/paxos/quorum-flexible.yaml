# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-quorum-flexible
about: Seven servers of nine prepare and three accept, so that the second phase need not wait for the far site.
seed: 1
duration: 20s
system:
  protocol: paxos
  nodes: 9
  config: { proposers: [n1, n2], learners: [n1, n2], thrifty: true, quorum: { flexible: { prepare: 7, accept: 3 } } }
network:
  latency: 1ms
  links:
    - { from: [n1, n2, n3, n4], to: [n5, n6, n7, n8, n9], latency: 20ms }
    - { from: [n5, n6, n7, n8, n9], to: [n1, n2, n3, n4], latency: 20ms }
workload: { service: decision, clients: 6, rate: 50/s, keys: { count: 5000 }, timeout: 1s }
faults:
  - { at: 5s, for: 10s, crash: { target: [n5, n6] } }
# One round trip to the far site, 40 ms there and back, where a majority takes two; as many messages as a majority's.
checks: [linearizable, paxos, { availability: { atLeast: 99% } }, { messagesPerOperation: "< 25" }, { latency: { p50: "< 50ms" } }]
expect: pass
