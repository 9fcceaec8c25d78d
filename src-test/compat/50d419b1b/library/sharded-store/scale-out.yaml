# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-scale-out
about: >-
  How much data moves when a fifth server joins? About a fifth with consistent hashing, but four fifths with hashing
  modulo the number of servers.
seed: 1
duration: 8s
system:
  protocol: sharded-store
  nodes: 4
  spares: 1
  config:
    partitioning: consistent-hash
    shards: 100
    replicas: 1
    table: { rows: 2000, columns: [a], valueSize: 100kB }
network: { latency: { lognormal: { median: 250us, p99: 1ms } }, nodeBandwidth: 1Gbit/s }
workload: { clients: 4, rate: 200/s, keys: { count: 2000 }, mix: { get: 90%, put: 10% } }
measure: { from: 1s }
faults:
  - { at: 2s, add: { target: n5 } }
checks:
  - sharded-store
  - linearizable
  - { figure: { shareMoved: { atLeast: 12%, atMost: 28% } } }
  - { availability: { atLeast: 100% } }
# A move costs only bandwidth and log writes here. In TiKV and CockroachDB it also costs CPU and compactions, but has no
# cutover.
diagnostics: { ignore: [sharded-store/move-cost] }
expect: pass
