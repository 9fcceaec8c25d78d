# The source restarts just after it has sent its shard, and has forgotten the freeze. It accepts a
# write that the copy lacks, and then learns that the move is complete.
name: handoff-H03
duration: 2s
system: { protocol: handoff, nodes: 2, config: { shards: 1 }, flaw: H03 }
network: { latency: 10ms }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: a } }
  - { at: 520ms, client: c1, put: { key: k1, value: b } }
  - { at: 800ms, client: c2, get: { key: k1 } }
faults:
  - { at: 515ms, for: 10ms, crash: { target: n1 } }
expect: { violation: linearizable }
