# A server that missed a write returns as the tail, and answers a read from its old state before the
# state transfer arrives.
name: chain-read-before-transfer
duration: 3s
system: { protocol: chain, nodes: { servers: 3, masters: 1 }, flaw: read-before-transfer }
operations:
  - { at: 200ms, client: c1, put: { key: k1, value: old } }
  - { at: 1200ms, client: c2, put: { key: k1, value: new } }
  - { at: 2002ms, client: c3, get: { key: k1 } }
faults:
  - { at: 500ms, for: 1500ms, crash: { target: n3 } }
expect: { violation: linearizable }
