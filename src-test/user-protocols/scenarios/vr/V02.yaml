# The primary crashes with a request in its log. The retry arrives after the restart but before the
# request commits, and is logged and executed a second time.
name: vr-V02
duration: 3s
system: { protocol: vr, nodes: 3, flaw: V02 }
network: { latency: 10ms }
operations:
  - { at: 510ms, client: c1, append: { key: k1, value: a } }
  - { at: 2s, client: c2, get: { key: k1 } }
faults:
  - { at: 525ms, for: 105ms, crash: { target: n1 } }
expect: { violation: linearizable }
