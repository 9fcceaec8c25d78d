# The reply to a write is lost. The retry gets a higher tag, and so overwrites a later write.
# c1 begins at n2, c2 at n3, and c3 and c6 at n1.
name: abd-ABD2
duration: 2s
system: { protocol: abd, nodes: 3, flaw: ABD2 }
operations:
  - { at: 100ms, client: c1, write: { key: k1, value: a } }
  - { at: 150ms, client: c2, read: { key: k1 } }
  - { at: 200ms, client: c2, write: { key: k1, value: b } }
  - { at: 500ms, client: c2, read: { key: k1 } }
faults:
  - { at: 100ms, drop: { message: Done } }
expect: { violation: linearizable }
