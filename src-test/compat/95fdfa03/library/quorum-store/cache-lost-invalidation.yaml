# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-cache-lost-invalidation
about: What does one lost invalidation cost? Despite quorums and leases, the old value is served until it expires.
seed: 1
duration: 8s
system:
  protocol: quorum-store
  nodes: { servers: 3, caches: 1 }
  config:
    readConsistency: QUORUM
    writeConsistency: QUORUM
    cache: { strategy: write-through, ttl: 5s, leases: true }
workload: { service: quorum-kv, clients: 2 }
operations:
  - { at: 1s, client: c1, put: { key: k1, value: old } }
  - { at: 2s, client: c1, put: { key: k1, value: new } }
  - { at: 3s, client: c2, get: { key: k1 } }
  - { at: 5900ms, client: c2, get: { key: k1 } }
  - { at: 6100ms, client: c2, get: { key: k1 } }
faults:
  - { at: 2s, drop: { from: c1, to: m1, message: CacheInvalidate } }
checks:
  - quorum-store
  - { figure: { staleHits: { atLeast: 2, atMost: 2 } } }
  - { figure: { longestStaleHit: { atLeast: 3s, atMost: 4s } } }
expect: pass
