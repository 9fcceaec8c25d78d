# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-calm
about: With no faults, six data nodes in three racks serve writes, appends and reads, and no block needs repair.
seed: 1
duration: 2m
system: { protocol: block-store, nodes: { datanodes: 6, namenodes: 2, journalnodes: 3 } }
network: { racks: [r1, r2, r3] }
workload: { service: files, clients: 3, rate: 2/s, timeout: 3m, keys: { count: 20 } }
fuzz:
  nodes: { oneOf: [2, 3, 4, 5, 5, 6, 7] }
  duration: { between: [100s, 240s] }
  rate: { between: [0.15/s, 1/s] }
expect: pass
