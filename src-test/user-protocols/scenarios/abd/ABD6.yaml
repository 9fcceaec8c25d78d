# A crash tears a record of n2, which then appends behind it. Its second recovery stops at that
# record and loses an acknowledged write, which n3 never received.
# c1 begins at n2, c2 at n3, and c3 and c6 at n1.
name: abd-ABD6
seed: 4
duration: 2s
system: { protocol: abd, nodes: 3, flaw: ABD6 }
network: { links: [{ from: n2, to: n1, latency: 5ms }] } # So n2 hears n3 before n1.
disk: { damage: 100% }
operations:
  - { at: 100ms, client: c3, write: { key: k1, value: old } }
  - { at: 300ms, client: c3, write: { key: k1, value: new } }
  - { at: 500ms, client: c1, read: { key: k1 } }
faults:
  - { on: { disk: before-sync, node: n2, nth: 1 }, for: 20ms, crash: { target: n2 } }
  - { at: 300ms, drop: { from: n1, to: n3, message: Store } }
  - { at: 400ms, for: 20ms, crash: { target: n2 } }
expect: { violation: linearizable }
