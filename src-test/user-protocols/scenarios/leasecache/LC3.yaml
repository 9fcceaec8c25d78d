# A grant is held up in the network and the cache counts the term from its arrival, so its lease
# outlasts the origin's record of it.
name: leasecache-LC3
duration: 2s
system: { protocol: leasecache, nodes: 2, flaw: LC3 }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: old } }
  - { at: 200ms, client: c2, get: { key: k1 } }
  - { at: 910ms, client: c1, put: { key: k1, value: new } }
  - { at: 930ms, client: c2, get: { key: k1 } }
faults:
  - { at: 200ms, for: 300ms, clog: { from: n1, to: n2 } }
expect: { violation: linearizable }
