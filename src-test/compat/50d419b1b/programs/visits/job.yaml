duration: 10m
system:
  protocol: mapreduce
  nodes: 12
  config:
    job:
      input: 8GiB
      mapreduce.job.reduces: 16
      map: { rate: 5MB/s, outputRatio: 0.2 }
      reduce: { rate: 4MB/s, outputRatio: 0.1 }
network: { nodeBandwidth: 1Gbit/s }
workload: { service: jobs, clients: 1 }
operations: [{ at: 0s, client: c1, submit: {} }]
faults: [{ at: 0s, slow: { target: n3, factor: 10x } }]
