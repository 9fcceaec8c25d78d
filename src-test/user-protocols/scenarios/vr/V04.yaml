# The primary loses its disk just after it has committed a write that one backup has yet to receive.
# It recovers from that backup and continues its view without the write.
name: vr-V04
duration: 2s
system: { protocol: vr, nodes: 3, flaw: V04 }
operations:
  - { at: 510ms, client: c1, put: { key: k1, value: a } }
  - { at: 600ms, client: c2, get: { key: k1 } }
faults:
  - { at: 505ms, drop: { from: n1, to: n2, message: Prepare } }
  - { at: 520ms, for: 20ms, wipe: { target: n1 } }
expect: { violation: vr/agreement }
