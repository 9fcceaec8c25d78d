# The isolated primary logs two requests while the next view commits one. That view's primary crashes
# as the partition heals, and the longer but older log replaces the committed request.
name: vr-V06
duration: 3s
system: { protocol: vr, nodes: 3, flaw: V06 }
operations:
  - { at: 600ms, client: c1, put: { key: k1, value: a } }
  - { at: 610ms, client: c2, put: { key: k1, value: b } }
  - { at: 1s, client: c3, put: { key: k1, value: c } }
faults:
  - { at: 500ms, for: 1200ms, partition: [[n1, c1, c2], [n2, n3, c3]] }
  - { at: 1700ms, for: 1s, crash: { target: n2 } }
expect: { violation: vr/agreement }
