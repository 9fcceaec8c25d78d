# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-unequal-workers
about: >-
  Which rule of speculation suits workers of unequal speed? LATE, which keeps backups off slow workers: the sort takes
  about six minutes, and over eight with the rule of early Hadoop.
seed: 1
duration: 12m
system:
  protocol: mapreduce
  nodes: 20
  config:
    job:
      function: sort
      input: 5GiB
      mapreduce.job.reduces: 36
      map: { rate: 2MB/s }
      reduce: { rate: 2MB/s }
    speculation: { policy: late }
network: { nodeBandwidth: 1Gbit/s }
workload: { service: jobs, clients: 1 }
operations: [{ at: 0s, client: c1, submit: {} }]
faults:
  - { at: 0s, slow: { target: [n1, n2, n3, n4, n5, n6], factor: 2x } }
  - { at: 0s, slow: { target: [n19, n20], factor: 10x } }
checks:
  - mapreduce
  - { figure: { jobTime: "< 7m" } }
expect: pass
