# The middle server is down, so a write stops at the head. The head answers the client's retry from
# its reply cache, and a later read at the tail misses the write.
name: chain-early-retry-reply
duration: 3s
system: { protocol: chain, nodes: { servers: 3, masters: 1 }, flaw: early-retry-reply }
operations:
  - { at: 500ms, client: c1, put: { key: k1, value: old } }
  - { at: 1010ms, client: c1, put: { key: k1, value: new } }
  - { at: 1250ms, client: c2, get: { key: k1 } }
faults:
  - { at: 1s, for: 1s, crash: { target: n2 } }
expect: { violation: linearizable }
