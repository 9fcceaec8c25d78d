# The target's confirmation is held back until its move has timed out and it has dropped its copy.
# The confirmation then completes the next move of that shard, which was meant for another server.
name: handoff-H05
duration: 2s
system: { protocol: handoff, nodes: 3, config: { shards: 1 }, flaw: H05 }
network: { latency: 10ms }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: a } }
  - { at: 850ms, client: c1, put: { key: k1, value: b } }
  - { at: 1300ms, client: c2, get: { key: k1 } }
faults:
  - { at: 450ms, for: 560ms, clog: { from: n2, to: m1 } }
expect: { violation: linearizable }
