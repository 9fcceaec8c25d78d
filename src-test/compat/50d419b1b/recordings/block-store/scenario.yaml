name: block-store
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: db0c10f3e6a4dc22, generated: true }
semantics: 8
seed: 1
duration: 20s
system:
  protocol: block-store
  nodes: { datanodes: 4, namenodes: 2, journalnodes: 3 }
  spares: 0
  config:
    hdfs:
      "dfs.replication": 3
      "dfs.namenode.replication.min": 1
      "dfs.blocksize": 128MiB
      "dfs.heartbeat.interval": 3
      "dfs.namenode.heartbeat.recheck-interval": 300000
      "dfs.namenode.stale.datanode.interval": 30000
      "dfs.namenode.avoid.read.stale.datanode": false
      "dfs.namenode.avoid.write.stale.datanode": false
      "dfs.namenode.write.stale.datanode.ratio": 50%
      "dfs.blockreport.intervalMsec": 21600000
      "dfs.namenode.redundancy.interval.seconds": 3
      "dfs.namenode.replication.work.multiplier.per.iteration": 2
      "dfs.namenode.replication.max-streams": 2
      "dfs.namenode.replication.max-streams-hard-limit": 4
      "dfs.namenode.reconstruction.pending.timeout-sec": 300
      "dfs.namenode.safemode.threshold-pct": 99.9%
      "dfs.namenode.safemode.extension": 30000
      "dfs.namenode.lease-hard-limit-sec": 1200
      "dfs.datanode.scan.period.hours": 504
      "dfs.client.socket-timeout": 60000
      "dfs.client.max.block.acquire.failures": 3
      "dfs.client.retry.window.base": 3000
      "dfs.client.block.write.retries": 3
      "dfs.client.block.write.replace-datanode-on-failure.policy": DEFAULT
      "dfs.client.block.write.replace-datanode-on-failure.best-effort": false
    placement: rack-aware
    diskBandwidth: 800Mbit/s
    failoverTimeout: 10s
    leaseSoftLimit: 60s
    leaveSafeModeAfter: 1800s
    rpcRetry: 500ms
    preloadedBlocks: 100
    fileSize: 1MB
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: files
  clients: 2
  open: unlimited
  rate: 1/s
  keys: { count: 16, distribution: uniform }
  mix: { append: 25%, delete: 2%, fetch: 8%, read: 40%, write: 25% }
  timeout: 180s
faults:
  - { id: crash-4s, at: 4s, for: 4s, crash: { target: n1 } }
  - { id: partition-12s, at: 12s, for: 2s, partition: { isolate: n2 } }
  - { id: slow-16s, at: 16s, for: 2s, slow: { target: n2, factor: 5x, by: 0s } }
checks: [block-store]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
