# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-flaw-h03-empty-new-owner
about: A fifth server changes the owner of most hash slots, and the new owners serve before they have the data.
seed: 1
duration: 2s
system: { protocol: sharded-store, nodes: 4, spares: 1, flaw: H03, config: { partitioning: hash, shards: 20, replicas: 1 } }
workload: { service: table, clients: 2, rate: 100/s, keys: { count: 100 } }
faults:
  - { at: 1s, add: { target: n5 } }
expect: { violation: sharded-store/data-intact }
