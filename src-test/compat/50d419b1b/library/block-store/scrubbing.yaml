# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-scrubbing
about: >-
  How long does corruption of cold data go unnoticed? Up to one period of the block scanner, here an hour and by
  default three weeks. The repair then takes seconds.
seed: 1
duration: 70m
system:
  protocol: block-store
  nodes: 6
  config: { preloadedBlocks: 2000, hdfs: { dfs.datanode.scan.period.hours: 1 } }
workload: { clients: 2, rate: 10/m, timeout: 5m, mix: { fetch: 100% } }
faults: [{ at: 1m, disk: { target: n1, corrupt: 10% } }]
checks:
  - block-store
  - { figure: { detectionTime: { atLeast: 50m, atMost: 61m } } }
  - { figure: { undetectedCorruption: { atMost: 0 } } }
  - { figure: { lostBlocks: { atMost: 0 } } }
# The short period keeps the run short. HDFS scans at most 1 MiB/s for each disk, and would need longer for these
# blocks.
diagnostics: { ignore: [block-store/scanner-rate] }
expect: pass
