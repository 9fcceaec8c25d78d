# The origin grants a lease and crashes before its term is durable. It restarts without a grace
# period, and accepts a write that the cache never hears of.
name: leasecache-LC4
seed: 4
duration: 2s
system: { protocol: leasecache, nodes: 2, flaw: LC4 }
disk: { sync: 10ms }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: old } }
  - { at: 200ms, client: c2, get: { key: k1 } }
  - { at: 400ms, client: c1, put: { key: k1, value: new } }
  - { at: 450ms, client: c2, get: { key: k1 } }
faults:
  - { at: 207ms, for: 20ms, crash: { target: n1 } }
expect: { violation: linearizable }
