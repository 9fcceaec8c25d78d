# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-cache-leases
about: What do leases do for a hot key that is also written? One reader refills it after each write, and no stale value is cached.
seed: 1
duration: 10s
system:
  protocol: sharded-store
  nodes: { servers: 3, caches: 1 }
  config:
    shards: 1
    table: { columns: [a] }
    cache: { recomputeTime: 20ms..60ms, warmKeys: 1, leases: true }
workload: { service: table, clients: 10, rate: 500/s, keys: { count: 1 }, mix: { get: 99%, put: 1% } }
checks:
  - sharded-store
  - { figure: { staleSets: { atMost: 0 } } }
  - { figure: { peakDatabaseReads: { atMost: 15/s } } }
expect: pass
