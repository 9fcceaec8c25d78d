# The master restarts while the tail is cut off, and removes it at its first check. The tail's lease
# is still valid, so it answers a read that misses a write of the shorter chain.
name: chain-no-grace-period
duration: 3s
system: { protocol: chain, nodes: { servers: 3, masters: 1 }, flaw: no-grace-period }
operations:
  - { at: 500ms, client: c1, put: { key: k1, value: old } }
  - { at: 1150ms, client: c2, put: { key: k1, value: new } }
  - { at: 1200ms, client: c1, get: { key: k1 } }
faults:
  - { at: 1010ms, for: 1s, partition: { isolate: n3 } }
  - { at: 1020ms, for: 20ms, crash: { target: m1 } }
expect: { violation: linearizable }
