# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-lease-reads-flexible
about: Two servers of five accept and four prepare. One near server's answers renew the leader's lease, so that reads take no time beyond their messages, with three of five down too.
seed: 1
duration: 40s
system: { protocol: multi-paxos, nodes: 5, config: { reads: lease, quorum: { flexible: { prepare: 4, accept: 2 } } } }
network:
  latency: 1ms
  links:
    - { from: [n1, n2], to: [n3, n4, n5], latency: 40ms }
    - { from: [n3, n4, n5], to: [n1, n2, n3, n4, n5], latency: 40ms }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 4 }, mix: { get: 90%, put: 10% }, timeout: 1s }
faults:
  - { at: 2s, transfer: { target: n1 } }
  # More than phase 1 tolerates: nobody else could be elected, and the lease goes on.
  - { at: 15s, for: 10s, crash: { target: [n3, n4, n5] } }
checks: [linearizable, multi-paxos, { availability: { atLeast: 99% } }, { latency: { p50: "< 2.5ms" } }]
expect: pass
