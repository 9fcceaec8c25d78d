# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-copysets
about: >-
  What do copysets cost? If 9 of 300 nodes fail together, disjoint triples lose data in only 0.19 % of the cases,
  but then a whole node's worth, and repairing one node takes 25 minutes.
seed: 1
duration: 30m
system:
  protocol: block-store
  nodes: 300
  config:
    placement: copysets
    preloadedBlocks: 100000
    failTogether: 9
    hdfs: { dfs.namenode.heartbeat.recheck-interval: 15s }
network: { racks: [r1, r2, r3, r4, r5, r6, r7, r8, r9, r10], nodeBandwidth: 1Gbit/s }
workload: { clients: 2, rate: 10/m, timeout: 5m, mix: { fetch: 100% } }
faults: [{ at: 1m, wipe: { target: n1 } }]
checks:
  - block-store
  - { figure: { lossProbability: { atLeast: 0.18%, atMost: 0.2% } } }
  - { figure: { lossSize: { atLeast: 130GB, atMost: 140GB } } }
  - { figure: { repairTime: { atLeast: 20m, atMost: 27m } } }
expect: pass
