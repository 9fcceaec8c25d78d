# n3 misses the start of view 1 and truncates a write that it does not know to be committed. The new
# primary crashes before the transfer, and the next view change prefers the truncated log.
name: vr-V05
duration: 3s
system: { protocol: vr, nodes: 3, flaw: V05 }
operations:
  - { at: 510ms, client: c1, put: { key: k1, value: a } }
  - { at: 2s, client: c2, get: { key: k1 } }
faults:
  - { at: 520ms, for: 332ms, crash: { target: n1 } }
  - { at: 520ms, drop: { from: n2, to: n3, message: StartView } }
  - { at: 852ms, for: 1s, crash: { target: n2 } }
expect: { violation: vr/agreement }
