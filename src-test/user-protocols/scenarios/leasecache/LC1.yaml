# Compaction drops the record of the longest lease term, so the restarted origin has no grace
# period and accepts a write while a cache still holds a lease.
name: leasecache-LC1
duration: 2s
system: { protocol: leasecache, nodes: 2, flaw: LC1, config: { compactEvery: 4 } }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: old } }
  - { at: 200ms, client: c2, get: { key: k1 } }
  - { at: 220ms, client: c1, put: { key: k2, value: a } }
  - { at: 240ms, client: c1, put: { key: k2, value: b } }
  - { at: 260ms, client: c1, put: { key: k2, value: c } }
  - { at: 400ms, client: c1, put: { key: k1, value: new } }
  - { at: 450ms, client: c2, get: { key: k1 } }
faults:
  - { at: 300ms, for: 20ms, crash: { target: n1 } }
expect: { violation: linearizable }
