# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-straggler
about: >-
  Does speculation pay when one of twelve workers is ten times slower? Yes: Hadoop's default shortens the job by a
  quarter, and wastes less than a tenth of the slot time.
seed: 1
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
checks:
  - mapreduce
  - { figure: { jobTime: "< 8m" } }
  - { figure: { backupsWon: ">= 2" } }
  - { figure: { wastedSlotTime: "< 10%" } }
expect: pass
