# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-flaw-a13-early-tombstone-purge
about: Replicas purge a tombstone long before gc_grace_seconds. A replica that missed the delete returns after 3 s, and repair spreads the deleted value again.
seed: 1
duration: 6s
system:
  protocol: quorum-store
  nodes: 3
  flaw: A13
  config: { readConsistency: QUORUM, writeConsistency: QUORUM, hinted_handoff_enabled: false, repairInterval: 1s }
workload: { service: quorum-kv, clients: 1 }
faults:
  - { at: 500ms, for: 3s, partition: [[n1, n2, c1], [n3]] }
operations:
  - { at: 100ms, client: c1, put: { key: account, value: open } }
  - { at: 1s, client: c1, delete: { key: account } }
expect: { violation: quorum-store/no-resurrection }
