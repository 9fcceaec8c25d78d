# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-flexible
about: Two servers of five accept and four prepare. Every write waits for one near server only, with three of five down behind it, as long as the leader stays.
seed: 1
duration: 40s
system: { protocol: multi-paxos, nodes: 5, config: { quorum: { flexible: { prepare: 4, accept: 2 } } } }
network:
  latency: 1ms
  links:
    - { from: [n1, n2], to: [n3, n4, n5], latency: 40ms }
    - { from: [n3, n4, n5], to: [n1, n2, n3, n4, n5], latency: 40ms }
workload: { service: kv, clients: 32, rate: 100/s, keys: { count: 16 }, timeout: 1s }
faults:
  - { at: 2s, transfer: { target: n1 } }
  # More than phase 1 tolerates: no new leader could be elected, and none is needed.
  - { at: 15s, for: 10s, crash: { target: [n3, n4, n5] } }
checks: [linearizable, multi-paxos, { availability: { atLeast: 99% } }, { latency: { p50: "< 10ms" } }]
expect: pass
