# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-gc-grace
about: >-
  May a replica rejoin after more than gc_grace_seconds? No, the others have purged their tombstones, and it brings
  deleted data back.
seed: 1
duration: 20m
system:
  protocol: quorum-store
  nodes: 3
  # Ten minutes stand for the default of ten days.
  config: { readConsistency: QUORUM, writeConsistency: QUORUM, gc_grace_seconds: 600, repairInterval: 1m }
operations:
  - { at: 1s, client: c1, put: { key: k1, value: v1 } }
  - { at: 2m, client: c1, delete: { key: k1 } }
  - { at: 3m, client: c1, get: { key: k1 } }
  - { at: 19m, client: c1, get: { key: k1 } }
faults:
  - { at: 1m, for: 15m, kill: { target: n3 } }
checks:
  - quorum-store
  - { figure: { resurrectedDeletes: { atLeast: 1 } } }
# Tombstones are purged as early as allowed. Cassandra waits for a compaction, so it may undo fewer deletes.
diagnostics: { ignore: [quorum-store/early-purge] }
expect: pass
