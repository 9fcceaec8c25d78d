# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-cache-stale-set
about: Can a cache stay stale without any fault? A slow reader caches the old value after the writer has invalidated the key.
seed: 1
duration: 5s
system:
  protocol: sharded-store
  nodes: { servers: 3, caches: 1 }
  config:
    shards: 1
    table: { columns: [a] }
    cache: { recomputeTime: 200ms }
workload: { service: table, clients: 3 }
operations:
  - { at: 1s, client: c1, get: { key: k1, column: a } }
  - { at: 1100ms, client: c2, put: { key: k1, column: a, value: new } }
  - { at: 4s, client: c3, get: { key: k1, column: a } }
checks: [linearizable, sharded-store]
expect: { violation: linearizable }
