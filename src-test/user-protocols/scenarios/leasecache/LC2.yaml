# The cache's wall clock steps back, so it uses a lease that has expired at the origin.
name: leasecache-LC2
duration: 2s
system: { protocol: leasecache, nodes: 2, flaw: LC2 }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: old } }
  - { at: 200ms, client: c2, get: { key: k1 } }
  - { at: 800ms, client: c1, put: { key: k1, value: new } }
  - { at: 900ms, client: c2, get: { key: k1 } }
faults:
  - { at: 300ms, clock: { target: n2, jump: -1s } }
expect: { violation: linearizable }
