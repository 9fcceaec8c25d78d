# yaml-language-server: $schema=../../scenario.schema.json
name: sharded-store-calm
about: With no faults, eight key ranges on four servers serve reads, writes and scans, and no shard moves.
seed: 1
duration: 5s
system: { protocol: sharded-store, nodes: 4, spares: 2 }
workload: { service: table, clients: 4, rate: 200/s, keys: { count: 100 } }
fuzz: { duration: { between: [2500ms, 8s] }, rate: { between: [10/s, 200/s] } }
expect: pass
