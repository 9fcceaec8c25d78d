# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-flaw-m01-lease-not-voided
about: An invalidation finds no entry and leaves the lease valid, so a slow reader caches the old value.
seed: 1
duration: 5s
system:
  protocol: sharded-store
  nodes: { servers: 3, caches: 1 }
  flaw: M01
  config:
    shards: 1
    table: { columns: [a] }
    cache: { recomputeTime: 200ms, leases: true }
workload: { service: table, clients: 3 }
operations:
  - { at: 1s, client: c1, get: { key: k1, column: a } }
  - { at: 1100ms, client: c2, put: { key: k1, column: a, value: new } }
  - { at: 4s, client: c3, get: { key: k1, column: a } }
checks: [sharded-store]
expect: { violation: cache/leases }
