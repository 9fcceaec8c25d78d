# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-sloppy-quorum
about: >-
  Can both sides of a partition keep writing? With sloppy quorums they can; vector clocks keep the conflicting versions
  as siblings, and no update is lost.
seed: 1
duration: 50s
system:
  protocol: quorum-store
  nodes: 6
  config: { mode: dynamo, n: 3, r: 2, w: 2, commitlog_sync: batch }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { clients: 4, rate: 30/s, keys: { count: 50 }, mix: { get: 60%, append: 40% }, timeout: 3s }
history: full
faults:
  - { at: 10s, for: 20s, partition: [[n1, n2, n3, c1, c2], [n4, n5, n6, c3, c4]] }
checks:
  - quorum-store
  - eventual
  - { availability: { atLeast: 99% } }
  - { figure: { siblingReads: { atLeast: 10 } } }
  - { figure: { lostUpdates: { atMost: 0 } } }
expect: pass
