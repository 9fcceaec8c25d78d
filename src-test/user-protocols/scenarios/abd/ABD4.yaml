# A partition between the two steps of a write leaves it on n1 alone until the client gives up. The
# client's next write gets the same tag, so the replicas hold two values that neither replaces.
# c1 begins at n2, c2 at n3, and c3 and c6 at n1.
name: abd-ABD4
duration: 2s
system: { protocol: abd, nodes: 3, flaw: ABD4 }
network: { links: [{ from: n2, to: n1, latency: 5ms }] } # So n2 hears n3 before n1.
operations:
  - { at: 200ms, client: c3, write: { key: k1, value: a } }
  - { at: 1500ms, client: c3, write: { key: k1, value: b } }
  - { at: 1600ms, client: c6, read: { key: k1 } }
  - { at: 1700ms, client: c1, read: { key: k1 } }
faults:
  - { at: 204500us, for: 1250ms, partition: [[n1, c3], [n2, n3]] }
expect: { violation: linearizable }
