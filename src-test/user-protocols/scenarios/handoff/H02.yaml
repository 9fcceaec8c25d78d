# n1 gives its shard away and compacts its log. After a restart it takes itself for the owner of
# an empty shard, and answers a read before the coordinator's table arrives.
name: handoff-H02
duration: 2s
system: { protocol: handoff, nodes: 2, config: { shards: 2, compactEvery: 1 }, flaw: H02 }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: a } }
  - { at: 600ms, client: c1, get: { key: k1 } }
  - { at: 800ms, client: c2, get: { key: k1 } }
faults:
  - { at: 700ms, for: 100ms, crash: { target: n1 } }
expect: { violation: linearizable }
