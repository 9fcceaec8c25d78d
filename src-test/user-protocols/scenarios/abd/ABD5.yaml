# An answer is delayed across its coordinator's restart, and counts for a new phase with the same
# number. With the coordinator's own stale replica it makes a majority that missed a write.
# c1 begins at n2, c2 at n3, and c3 and c6 at n1.
name: abd-ABD5
duration: 2s
system: { protocol: abd, nodes: 3, flaw: ABD5 }
operations:
  - { at: 100ms, client: c3, read: { key: k1 } }
  - { at: 200ms, client: c1, write: { key: k1, value: new } }
  - { at: 400ms, client: c3, read: { key: k1 } }
faults:
  - { at: 100ms, delay: { from: n2, to: n1, message: Answer, by: 298500us } }
  - { at: 150ms, for: 200ms, crash: { target: n1 } }
expect: { violation: linearizable }
