name: mapreduce
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 7c687f05e7a9106b }
semantics: 8
seed: 1
duration: 120s
system:
  protocol: mapreduce
  nodes: { workers: 4, masters: 2, resourcemanagers: 1, namenodes: 2, journalnodes: 3 }
  spares: 0
  config:
    job:
      function: word-count
      input: 512MiB
      recordsPerBlock: 2
      "mapreduce.job.reduces": 1
      map: { rate: 160Mbit/s, outputRatio: 1.0, reportsProgress: true }
      reduce: { rate: 160Mbit/s, outputRatio: 1.0, reportsProgress: true }
    speculation:
      policy: hadoop
      "mapreduce.map.speculative": true
      "mapreduce.reduce.speculative": true
      "mapreduce.job.speculative.retry-after-no-speculate": 1000
      "mapreduce.job.speculative.retry-after-speculate": 15000
      "mapreduce.job.speculative.minimum-allowed-tasks": 10
      "mapreduce.job.speculative.speculative-cap-total-tasks": 1%
      "mapreduce.job.speculative.speculative-cap-running-tasks": 10%
      minRuntime: 60s
      progressGap: 20%
      speculativeCap: 10%
      slowTaskThreshold: 25%
      slowNodeThreshold: 25%
    slots: 2
    localityWait: 3s
    heartbeatInterval: 1s
    filesPerTask: 1
    hadoop:
      "mapreduce.map.maxattempts": 4
      "mapreduce.reduce.maxattempts": 4
      "mapreduce.task.timeout": 600000
      "mapreduce.am.max-attempts": 2
      "yarn.am.liveness-monitor.expiry-interval-ms": 600000
      "yarn.nm.liveness-monitor.expiry-interval-ms": 600000
      "mapreduce.job.reduce.slowstart.completedmaps": 5%
      "yarn.app.mapreduce.am.job.reduce.rampup.limit": 50%
      "mapreduce.reduce.shuffle.parallelcopies": 5
      "mapreduce.reduce.shuffle.read.timeout": 180000
      "mapreduce.reduce.shuffle.retry-delay.max.ms": 60000
      "mapreduce.reduce.shuffle.max-fetch-failures-notifications": 3
      "mapreduce.reduce.shuffle.max-fetch-failures-fraction": 50%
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
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: jobs
  clients: 1
  keys: { count: 16, distribution: uniform }
  mix: { submit: 100% }
  timeout: 86400s
operations:
  - { at: 0s, client: c1, submit: {} }
  - { at: 91.03717296s, client: c1, submit: {} }
faults:
  - { id: crash-24s, at: 24s, for: 24s, crash: { target: n1 } }
  - { id: partition-72s, at: 72s, for: 12s, partition: { isolate: n2 } }
  - { id: slow-96s, at: 96s, for: 12s, slow: { target: n2, factor: 5x, by: 0s } }
checks: [mapreduce]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
