# A move to a paused server times out, and the source serves again. The coordinator restarts and
# resumes the move, which the target completes with its old copy when it wakes.
name: handoff-H06
duration: 2s
system: { protocol: handoff, nodes: 2, config: { shards: 1 }, flaw: H06 }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: a } }
  - { at: 850ms, client: c1, put: { key: k1, value: b } }
  - { at: 1300ms, client: c2, get: { key: k1 } }
faults:
  - { at: 450ms, for: 650ms, pause: { target: n2 } }
  - { at: 900ms, for: 100ms, crash: { target: m1 } }
expect: { violation: handoff/one-owner }
