# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-flaw-h01-inconsistent-range-movement
about: A joining server streams from a replica that missed writes, not from the one it replaces. Only one copy of such a write remains, and a QUORUM read misses it.
seed: 1
duration: 4s
system:
  protocol: quorum-store
  nodes: 3
  spares: 1
  flaw: H01
  config: { readConsistency: QUORUM, writeConsistency: QUORUM, hinted_handoff_enabled: false }
workload: { service: quorum-kv, clients: 3, rate: 100/s, keys: { count: 100 }, mix: { get: 50%, put: 50% } }
faults:
  - { at: 0s, for: 2s, partition: { isolate: n1 } }
  - { at: 2s, add: { target: n4 } }
expect: { violation: quorum-store/reads-see-writes }
