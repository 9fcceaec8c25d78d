# The reply to an append is lost, and the shard moves before the retry. The new owner has no record
# of the request and executes it again.
name: handoff-H01
duration: 2s
system: { protocol: handoff, nodes: 2, config: { shards: 1 }, flaw: H01 }
operations:
  - { at: 390ms, client: c1, append: { key: k1, value: a } }
  - { at: 800ms, client: c2, get: { key: k1 } }
faults:
  - { at: 0s, drop: { message: Reply } }
expect: { violation: linearizable }
