# block-store/no-stale-replica is broken: n1 served block 100 with generation stamp 2 instead of 7
# Run it: ./faultline replay min/block-store.yaml
# Shrink further: ./faultline shrink min/block-store.yaml
name: block-store-flaw-j03-stale-replica-minimal
semantics: 5
duration: 11.006s
system:
  protocol: block-store
  nodes: { datanodes: 2, namenodes: 1, journalnodes: 1 }
  config: { hdfs: { "dfs.replication": 2 } }
  flaw: J03
workload: { clients: 1, timeout: 180s }
operations:
  - { at: 1s, client: c1, write: { key: k1, value: first } }
  - { at: 3s, client: c1, append: { key: k1, value: second } }
  - { at: 11s, client: c1, read: { key: k1 } }
faults:
  - { at: 2s, for: 3s, kill: { target: n1 } }
checks: [block-store/no-stale-replica]
found:
  check: block-store/no-stale-replica
  version: 0.1.0+95fdfa0
  witness: [m1 became the active name node in epoch 1, n1 served blk_100_2 for stamp 7]

# What has to happen, in 73 steps, and perhaps not all of them; the search was cut short:
#    1     221.9 ms  n1     heartbeat fires
#    2     222.9 ms  m1     DataNodeReport from n1 arrives
#    3     223.9 ms  n1     ReportResponse from m1 arrives
#    4     919.5 ms  m1     edit log fires
#    5     920.5 ms  j1     JournalEdits from m1 arrives
#    6     921.5 ms  m1     JournalAck from j1 arrives
#    7    1000.0 ms  c1     asks: write k1 first
#    8    1001.0 ms  m1     NameNodeRequest from c1 arrives
#    9    1002.0 ms  j1     JournalEdits from m1 arrives
#   10    1003.5 ms  m1     JournalAck from j1 arrives
#   11    1004.5 ms  c1     NameNodeResponse from m1 arrives
#   12    1005.5 ms  m1     NameNodeRequest from c1 arrives
#   13    1006.5 ms  j1     JournalEdits from m1 arrives
#   14    1008.0 ms  m1     JournalAck from j1 arrives
#   15    1009.0 ms  c1     NameNodeResponse from m1 arrives
#   16    1019.0 ms  c1     work fires
#   17    1020.0 ms  n2     WriteBlock from c1 arrives: stored blk_100_2
#   18    1021.0 ms  n1     WriteBlock from n2 arrives: stored blk_100_2
#   19    1021.5 ms  c1     WriteAck from n2 arrives
#   20    1021.5 ms  m1     DataNodeReport from n2 arrives
#   21    1022.5 ms  n2     ReportResponse from m1 arrives
#   22    1022.5 ms  c1     WriteAck from n1 arrives
#   23    1022.5 ms  m1     DataNodeReport from n1 arrives
#   24    1023.5 ms  m1     NameNodeRequest from c1 arrives
#   25    1024.5 ms  j1     JournalEdits from m1 arrives
#   26    1026.0 ms  m1     JournalAck from j1 arrives
#   27    1027.0 ms  c1     NameNodeResponse from m1 arrives: block acknowledged (block blk_100_2, pipeline [n2, n1]),
#                           write acknowledged (lease 1, length 1000000, digest -5054286459212971815)
#   28    1028.0 ms  m1     NameNodeRequest from c1 arrives
#   29    1029.0 ms  j1     JournalEdits from m1 arrives
#   30    1030.5 ms  m1     JournalAck from j1 arrives
#   31    1031.5 ms  c1     NameNodeResponse from m1 arrives: Write[key=k1, value=first]
#   32    2000.0 ms  fault  kill n1 for 3s
#   33    3000.0 ms  c1     asks: append k1 second
#   34    3001.0 ms  m1     NameNodeRequest from c1 arrives
#   35    3002.0 ms  j1     JournalEdits from m1 arrives
#   36    3003.5 ms  m1     JournalAck from j1 arrives
#   37    3004.5 ms  c1     NameNodeResponse from m1 arrives
#   38    3005.5 ms  m1     NameNodeRequest from c1 arrives
#   39    3006.5 ms  j1     JournalEdits from m1 arrives
#   40    3008.0 ms  m1     JournalAck from j1 arrives
#   41    3009.0 ms  c1     NameNodeResponse from m1 arrives
#   42    3009.0 ms  c1     work fires: pipeline failed (block 100, node n1)
#   43    3010.0 ms  m1     NameNodeRequest from c1 arrives
#   44    3011.0 ms  j1     JournalEdits from m1 arrives
#   45    3012.5 ms  m1     JournalAck from j1 arrives
#   46    3013.5 ms  c1     NameNodeResponse from m1 arrives: pipeline recovered (block 100, stamp 7, append true,
#                           survivors 1, pipeline [n2])
#   47    3016.0 ms  c1     work fires
#   48    3017.0 ms  n2     WriteBlock from c1 arrives: stored blk_100_7
#   49    3018.5 ms  c1     WriteAck from n2 arrives
#   50    3018.5 ms  m1     DataNodeReport from n2 arrives
#   51    3019.5 ms  m1     NameNodeRequest from c1 arrives
#   52    3020.5 ms  j1     JournalEdits from m1 arrives
#   53    3022.0 ms  m1     JournalAck from j1 arrives
#   54    3023.0 ms  c1     NameNodeResponse from m1 arrives: block acknowledged (block blk_100_7, pipeline [n2]), write
#                           acknowledged (lease 5, length 250000, digest 969267446844874911), Append[key=k1,
#                           value=second]
#   55    5000.0 ms  n1     starts again: data node started (blank disk false)
#   56    5001.0 ms  m1     DataNodeReport from n1 arrives
#   57    5522.0 ms  m1     edit log fires
#   58    5523.0 ms  j1     JournalEdits from m1 arrives
#   59    6022.0 ms  m1     edit log fires
#   60    6023.0 ms  j1     JournalEdits from m1 arrives
#   61    6024.0 ms  m1     JournalAck from j1 arrives
#   62    8024.0 ms  m1     edit log fires
#   63    8025.0 ms  j1     JournalEdits from m1 arrives
#   64    8026.0 ms  m1     JournalAck from j1 arrives
#   65   10026.0 ms  m1     edit log fires
#   66   10027.0 ms  j1     JournalEdits from m1 arrives
#   67   10028.0 ms  m1     JournalAck from j1 arrives
#   68   11000.0 ms  c1     asks: read k1
#   69   11001.0 ms  m1     NameNodeRequest from c1 arrives
#   70   11002.0 ms  j1     JournalEdits from m1 arrives
#   71   11003.0 ms  m1     JournalAck from j1 arrives
#   72   11004.0 ms  c1     NameNodeResponse from m1 arrives
#   73   11005.0 ms  n1     ReadBlock from c1 arrives: served blk_100_2 for stamp 7
