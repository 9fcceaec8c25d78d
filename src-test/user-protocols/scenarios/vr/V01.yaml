# The isolated primary logs a request that never commits. It later fetches only what follows its
# own log, so it executes that request where the new view has another.
name: vr-V01
duration: 3s
system: { protocol: vr, nodes: 3, flaw: V01 }
operations:
  - { at: 600ms, client: c1, put: { key: k1, value: a } }
  - { at: 1s, client: c2, put: { key: k1, value: b } }
faults:
  - { at: 500ms, for: 1500ms, partition: [[n1, c1], [n2, n3, c2]] }
expect: { violation: vr/agreement }
