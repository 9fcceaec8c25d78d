# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-lineage
about: >-
  How much of a job of four stages runs again when a worker restarts? Only the partitions that it held, and the lost
  ones from which they derive: 8 of 76 tasks.
seed: 1
duration: 3m
system:
  protocol: mapreduce
  nodes: 8
  config:
    job:
      input: 4GiB
      stages:
        - { name: parse, from: [input] }
        - { name: filter, from: [parse], narrow: true, outputRatio: 0.5 }
        - { name: count, from: [filter], tasks: 8 }
        - { name: order, from: [count], tasks: 4, function: sort }
    speculation: { policy: none }
    hadoop: { mapreduce.job.reduce.slowstart.completedmaps: 1.0 }
workload: { service: jobs, clients: 1 }
operations: [{ at: 0s, client: c1, submit: {} }]
faults: [{ at: 55s, for: 10s, crash: { target: n2 } }]
checks:
  - mapreduce
  - { figure: { tasksRecomputed: { atLeast: 6, atMost: 10 } } }
# The master notices the restart at once, as YARN does if yarn.nodemanager.address has a fixed port.
diagnostics: { ignore: [mapreduce/failure-detection] }
expect: pass
