# An isolated coordinator runs out of attempts, and answers a read from its own stale replica.
# c1 begins at n2, c2 at n3, and c3 and c6 at n1.
name: abd-ABD1
duration: 2s
system: { protocol: abd, nodes: 3, flaw: ABD1 }
operations:
  - { at: 100ms, client: c1, write: { key: k1, value: old } }
  - { at: 250ms, client: c1, write: { key: k1, value: new } }
  - { at: 300ms, client: c3, read: { key: k1 } }
faults:
  - { at: 200ms, for: 1s, partition: { isolate: n1 } }
expect: { violation: linearizable }
