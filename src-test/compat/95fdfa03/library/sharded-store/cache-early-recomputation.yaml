# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-cache-early-recomputation
about: Can a stampede be avoided without making readers wait? With XFetch, about e readers recompute a hot key before it expires.
seed: 1
duration: 10m
system:
  protocol: sharded-store
  nodes: { servers: 3, caches: 1 }
  config:
    shards: 1
    table: { columns: [a] }
    cache: { ttl: 30s, recomputeTime: 3s, warmKeys: 1, earlyRecomputation: { beta: 1 } }
workload: { service: table, clients: 4, rate: 10/s, keys: { count: 1 }, mix: { get: 100% }, timeout: 5s }
measure: { from: 30s }
checks:
  - sharded-store
  - { figure: { recomputationsPerExpiry: { atLeast: 1.7, atMost: 3.8 } } }
  - { figure: { cacheHitRate: { atLeast: 98% } } }
expect: pass
