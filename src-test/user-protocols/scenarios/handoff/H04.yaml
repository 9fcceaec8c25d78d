# The target confirms a shard and crashes before the sync. The source deletes the only durable copy,
# and the target comes back to serve an empty shard.
name: handoff-H04
duration: 2s
system: { protocol: handoff, nodes: 2, config: { shards: 1 }, flaw: H04 }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: a } }
  - { at: 900ms, client: c2, get: { key: k1 } }
faults:
  - { on: { disk: before-sync, node: n2 }, for: 100ms, crash: { target: n2 } }
expect: { violation: linearizable }
