# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-node-dies
about: >-
  How long are blocks under-replicated after a data node dies? With the defaults of HDFS, detection takes 10.5 to
  15.5 minutes, and copying its 2 000 blocks takes four more.
seed: 1
duration: 25m
system: { protocol: block-store, nodes: 30, config: { preloadedBlocks: 20000 } }
network: { racks: [r1, r2, r3], nodeBandwidth: 1Gbit/s }
workload: { clients: 2, rate: 10/m, timeout: 5m, mix: { fetch: 100% } }
faults: [{ at: 1m, wipe: { target: n1 } }]
checks:
  - block-store
  - { figure: { detectionTime: { atLeast: 627s, atMost: 930s } } }
  - { figure: { repairTime: { atMost: 5m } } }
  - { figure: { lostBlocks: { atMost: 0 } } }
expect: pass
