# A write has reached only n1, which returns it to a reader without writing it back. A later read
# from the other two replicas returns the old value.
# c1 begins at n2, c2 at n3, and c3 and c6 at n1.
name: abd-ABD3
duration: 2s
system: { protocol: abd, nodes: 3, flaw: ABD3 }
network: { links: [{ from: n2, to: n1, latency: 5ms }] } # So n2 hears n3 before n1.
operations:
  - { at: 100ms, client: c1, write: { key: k1, value: old } }
  - { at: 200ms, client: c3, write: { key: k1, value: new } }
  - { at: 215ms, client: c6, read: { key: k1 } }
  - { at: 230ms, client: c1, read: { key: k1 } }
faults:
  - { at: 200ms, drop: { from: n1, to: [n2, n3], message: Store, count: 2 } }
expect: { violation: linearizable }
