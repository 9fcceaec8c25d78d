# An approval arrives after its invalidation was repeated and its write has finished. The origin
# counts it for the next write, whose invalidation is lost, so the cache keeps its newer lease.
name: leasecache-LC6
duration: 2s
system: { protocol: leasecache, nodes: 2, flaw: LC6 }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: v1 } }
  - { at: 200ms, client: c2, get: { key: k1 } }
  - { at: 250ms, client: c1, put: { key: k1, value: v2 } }
  - { at: 350ms, client: c2, get: { key: k1 } }
  - { at: 440ms, client: c1, put: { key: k1, value: v3 } }
  - { at: 470ms, client: c2, get: { key: k1 } }
faults:
  - { at: 250ms, delay: { message: Approve, by: 200ms } }
  - { at: 430ms, drop: { message: Invalidate } }
expect: { violation: linearizable }
