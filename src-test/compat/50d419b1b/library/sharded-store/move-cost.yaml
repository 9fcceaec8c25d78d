# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-move-cost
about: >-
  What does moving a 100 MB shard cost? At 25 MB/s it takes 4 s, its keys are unavailable for milliseconds, and
  requests queue behind its chunks.
seed: 1
duration: 8s
system:
  protocol: sharded-store
  nodes: 4
  config:
    shards: 4
    table: { rows: 4000, columns: [a], valueSize: 100kB }
    moves: { throttle: 25MB/s, chunkSize: 1MB }
    schedule: [{ at: 2s, move: k1, to: [n4, n2, n3] }]
network: { latency: { lognormal: { median: 250us, p99: 1ms } }, nodeBandwidth: 1Gbit/s }
workload: { clients: 4, rate: 300/s, keys: { count: 4000 }, mix: { get: 90%, put: 10% } }
measure: { from: 1s }
checks:
  - sharded-store
  - linearizable
  - { figure: { bytesMoved: { atLeast: 100MB, atMost: 110MB } } }
  - { figure: { moveTime: { atLeast: 4s, atMost: 5s } } }
  - { figure: { unavailableTime: { atMost: 100ms } } }
  - { figure: { p99DuringMoves: { atMost: 30ms } } }
# A move costs only bandwidth and log writes here. In TiKV and CockroachDB it also costs CPU and compactions, but has no
# cutover.
diagnostics: { ignore: [sharded-store/move-cost] }
expect: pass
