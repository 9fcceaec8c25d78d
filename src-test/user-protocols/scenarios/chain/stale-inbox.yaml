# One update is lost on its way from the head, the next is buffered behind the gap, and the head
# crashes. The new head fills the gap with another write, and then applies the buffered update over it.
name: chain-stale-inbox
duration: 3s
system: { protocol: chain, nodes: { servers: 3, masters: 1 }, flaw: stale-inbox }
operations:
  - { at: 1010ms, client: c1, append: { key: k1, value: a } }
  - { at: 1020ms, client: c2, append: { key: k1, value: b } }
  - { at: 2500ms, client: c2, get: { key: k1 } }
faults:
  - { at: 1s, drop: { from: n1, to: n2, message: Forward } }
  - { at: 1030ms, for: 1900ms, crash: { target: n1 } }
  - { at: 1040ms, for: 600ms, pause: { target: c1 } } # So that c2 retries first.
expect: { violation: linearizable }
