# The master adds a returning backup, but the primary does not hear of it and commits a write
# that the backup misses. The primary then crashes, and the backup takes over.
name: isr-late-expand
duration: 6s
system: { protocol: isr, nodes: 2, flaw: late-expand }
operations:
  - { at: 3.5s, client: c1, put: { key: k1, value: v1 } }
  - { at: 5s, client: c2, get: { key: k1 } }
faults:
  - { at: 1s, for: 1s, crash: { target: n2 } }
  - { at: 1.9s, for: 2s, drop: { from: m1, to: n1, count: 100 } }
  - { at: 3.4s, for: 1s, drop: { from: n1, to: n2, count: 100 } }
  - { at: 3.6s, for: 2s, crash: { target: n1 } }
expect: { violation: isr/completeness }
