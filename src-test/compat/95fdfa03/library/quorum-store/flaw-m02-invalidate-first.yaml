# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-flaw-m02-invalidate-first
about: A writer invalidates the key before it writes, so a reader in between can cache the old value.
seed: 1
duration: 5s
system:
  protocol: quorum-store
  nodes: { servers: 3, caches: 1 }
  flaw: M02
  config:
    cache: true
workload: { service: quorum-kv, clients: 3 }
operations:
  - { at: 1s, client: c1, get: { key: k1 } }
  - { at: 1100ms, client: c2, put: { key: k1, value: new } }
  - { at: 4s, client: c3, get: { key: k1 } }
checks: [quorum-store]
expect: { violation: cache/writes-invalidate }
