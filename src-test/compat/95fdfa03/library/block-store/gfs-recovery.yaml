# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-gfs-recovery
about: >-
  How long does the recovery experiment of the GFS paper take? With 91 copies at 6.25 MB/s, 600 GB need at least
  17.6 minutes. GFS took 23.2, and the scheduling of HDFS takes about 27.
seed: 1
duration: 35m
system:
  protocol: block-store
  nodes: 227
  config:
    preloadedBlocks: 1135000
    maxCopies: 91
    copyBandwidth: 6.25MB/s
    hdfs: { dfs.blocksize: 40MB, dfs.namenode.heartbeat.recheck-interval: 15s }
workload: { clients: 2, rate: 10/m, timeout: 5m, mix: { fetch: 100% } }
faults: [{ at: 1m, wipe: { target: n1 } }]
checks:
  - block-store
  - { figure: { repairTime: { atLeast: 1056s, atMost: 29m } } }
  - { figure: { bytesCopied: { atLeast: 580GB, atMost: 620GB } } }
expect: pass
