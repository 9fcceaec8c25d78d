# The origin resets the logged term as its grace period begins. After a second crash within that
# period it does not wait, although a lease from before the first crash is still valid.
name: leasecache-LC5
duration: 2s
system: { protocol: leasecache, nodes: 2, flaw: LC5 }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: old } }
  - { at: 200ms, client: c2, get: { key: k1 } }
  - { at: 280ms, client: c2, get: { key: k2 } }
  - { at: 400ms, client: c1, put: { key: k1, value: new } }
  - { at: 450ms, client: c2, get: { key: k1 } }
faults:
  - { at: 250ms, for: 20ms, crash: { target: n1 } }
  - { at: 300ms, for: 20ms, crash: { target: n1 } }
expect: { violation: linearizable }
