# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-flaw-h04-deleted-before-durable
about: A destination with a slow disk acknowledges a shard on receipt, and the source deletes the only durable copy.
seed: 1
duration: 2s
system:
  protocol: sharded-store
  nodes: 2
  flaw: H04
  config: { shards: 2, replicas: 1, schedule: [{ at: 1s, move: k1, to: [n2] }] }
workload: { service: table, clients: 2, rate: 100/s, keys: { count: 100 } }
faults:
  - { at: 900ms, for: 500ms, disk: { target: n2, sync: 200x } }
expect: { violation: sharded-store/delete-last }
