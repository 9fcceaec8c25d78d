# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-rack-dies
about: >-
  Does the data survive the loss of a rack? Rack-aware placement loses no block, but a quarter of them have a
  single replica for up to 22 minutes, of which detection takes 13.
seed: 1
duration: 32m
system: { protocol: block-store, nodes: 40, config: { preloadedBlocks: 4000 } }
network:
  racks: { r1: [n1..n10], r2: [n11..n20, m1, j1], r3: [n21..n30, m2, j2], r4: [n31..n40, j3] }
  nodeBandwidth: 1Gbit/s
  rackBandwidth: 1Gbit/s
workload: { clients: 2, rate: 10/m, timeout: 5m, mix: { fetch: 100% } }
faults: [{ at: 1m, wipe: { target: r1 } }]
checks:
  - block-store
  - { figure: { lostBlocks: { atMost: 0 } } }
  - { figure: { singleReplicaTime: { atLeast: 17m, atMost: 26m } } }
# The budget of two disks holds for any choice of disks. These ten share a rack, which never has all replicas of a
# block.
diagnostics: { ignore: [faults/broken-assumption] }
expect: pass
