# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-cache-stampede
about: What happens when a hot key expires? At 10 reads per second and 3s to recompute it, about 30 readers recompute it.
seed: 1
duration: 5m
system:
  protocol: sharded-store
  nodes: { servers: 3, caches: 1 }
  config:
    shards: 1
    table: { columns: [a] }
    cache: { ttl: 30s, recomputeTime: 3s, warmKeys: 1 }
workload: { service: table, clients: 4, rate: 10/s, keys: { count: 1 }, mix: { get: 100% }, timeout: 5s }
checks:
  - sharded-store
  - { figure: { recomputationsPerExpiry: { atLeast: 25, atMost: 37 } } }
expect: pass
