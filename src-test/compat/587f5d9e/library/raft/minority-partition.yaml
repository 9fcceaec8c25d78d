# yaml-language-server: $schema=../../scenario.schema.json
name: raft-minority-partition
about: The majority side of a partition keeps serving; the minority catches up after it heals.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload:
  service: kv
  clients: 8
  rate: 200/s
  keys: { count: 16, distribution: zipf }
  mix: { get: 60%, put: 30%, cas: 10% }
  timeout: 1s
faults:
  - { at: 10s, for: 15s, partition: [[n1, n2], [n3, n4, n5]] }
  - { at: 32s, for: 3s, crash: { target: leader } }
  - { at: 42s, for: 5s, pause: { target: n3 } }
checks: [linearizable, raft, { availability: { atLeast: 95% } }, { latency: { p99: "< 800ms" } }]
expect: pass
