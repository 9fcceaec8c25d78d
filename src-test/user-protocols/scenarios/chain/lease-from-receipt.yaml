# The tail pauses while a grant is on its way, and is removed. When it resumes, it counts the lease
# from that moment, and answers a waiting read with an overwritten value.
name: chain-lease-from-receipt
duration: 3s
system: { protocol: chain, nodes: { servers: 3, masters: 1 }, flaw: lease-from-receipt }
operations:
  - { at: 500ms, client: c1, put: { key: k1, value: old } }
  - { at: 1600ms, client: c2, put: { key: k1, value: new } }
  - { at: 1950ms, client: c1, get: { key: k1 } }
faults:
  - { at: 1001ms, for: 1s, pause: { target: n3 } }
expect: { violation: linearizable }
