# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-quorum-weighted
about: Two heavy servers decide without the three light ones, which are far away.
seed: 1
duration: 20s
system:
  protocol: paxos
  nodes: 5
  config: { proposers: [n1, n2], learners: [n1, n2], thrifty: true, quorum: { weighted: { n1: 3, n2: 3, n3: 1, n4: 1, n5: 1 } } }
network:
  latency: 1ms
  links:
    - { from: [n1, n2], to: [n3, n4, n5], latency: 50ms }
    - { from: [n3, n4, n5], to: [n1, n2], latency: 50ms }
workload: { service: decision, clients: 6, rate: 50/s, keys: { count: 5000 }, timeout: 1s }
faults:
  - { at: 5s, for: 10s, crash: { target: n5 } }
# Two servers are asked, where a majority takes three: 8 messages and 3 more, none of which goes far.
checks: [linearizable, paxos, { availability: { atLeast: 99.9% } }, { messagesPerOperation: "< 12" }, { latency: { p90: "< 10ms" } }]
expect: pass
