name: sharded-store
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: be9f8020adc9bb32, generated: true }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: sharded-store
  nodes: { servers: 4, directory: 3, caches: 0 }
  spares: 0
  config:
    partitioning: range
    shards: 8
    replicas: 3
    table: { columns: [a, b], rows: 100, valueSize: 1kB, scanLength: 10, multiGetKeys: 5 }
    moves: { throttle: 256Mbit/s, chunkSize: 256kB, concurrency: 2 }
    reads: index
    hedging: false
    workers: 4
    electionTimeout: 150ms..300ms
    snapshotEvery: 1000
    clientRetry: 200ms
    cache: false
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: table
  clients: 2
  open: unlimited
  rate: 10/s
  keys: { count: 16, distribution: uniform }
  mix: { cas: 10%, delete: 5%, get: 40%, get-row: 5%, multi-get: 5%, put: 30%, scan: 5% }
  timeout: 1s
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [linearizable, sharded-store]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
