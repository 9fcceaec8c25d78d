# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-cache-nodes-lost
about: What reaches the database when the cache fails? Three of four cache nodes stop, and the reads exceed what the database can serve.
seed: 1
duration: 15s
system:
  protocol: sharded-store
  nodes: { servers: 3, caches: 4 }
  config:
    shards: 3
    table: { columns: [a], rows: 500 }
    work: 40ms # with one worker on each server, at most 75 requests per second
    workers: 1
    cache: { ttl: 60s, warmKeys: 500 }
workload: { service: table, clients: 10, rate: 200/s, keys: { count: 500 }, mix: { get: 98%, put: 2% } }
faults:
  - { at: 5s, for: 5s, kill: { target: [m1, m2, m3] } }
checks:
  - sharded-store
  - { figure: { peakDatabaseReads: { atMost: 75/s } } }
expect: { violation: figure.peakDatabaseReads }
