# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-local-quorum
about: >-
  What does LOCAL_QUORUM buy across two regions? Local latency, and service during a partition, in which reads miss the
  other region's writes.
seed: 1
duration: 50s
system:
  protocol: quorum-store
  nodes: 6
  config: { replication: { eu: 3, us: 3 }, readConsistency: LOCAL_QUORUM, writeConsistency: LOCAL_QUORUM }
network:
  latency: { lognormal: { median: 500us, p99: 2ms } }
  regions: { eu: [n1, n2, n3, c1, c2], us: [n4, n5, n6, c3, c4] }
  matrix: { eu: { us: 80ms } }
workload: { clients: 4, rate: 50/s, keys: { count: 50 }, mix: { get: 70%, put: 30% } }
history: full
faults:
  - { at: 20s, for: 10s, partition: [eu, us] }
checks:
  - quorum-store
  - { availability: { atLeast: 100% } }
  - { latency: { p99: "< 10ms" } }
  - { figure: { divergentKeys: { atMost: 0 } } }
# Hints for the same key are merged. Cassandra delivers each, which takes longer and gives the same data.
diagnostics: { ignore: [quorum-store/hint-delivery] }
expect: pass
