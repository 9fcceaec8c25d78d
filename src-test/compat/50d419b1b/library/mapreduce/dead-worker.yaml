# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-dead-worker
about: >-
  What does a dead worker cost a job of one minute, without speculation? Ten minutes, because its running attempts
  count as alive until it expires.
seed: 1
duration: 13m
system:
  protocol: mapreduce
  nodes: 8
  config:
    job: { input: 8GiB, mapreduce.job.reduces: 4, map: { outputRatio: 0.1 } }
    speculation: { policy: none }
workload: { service: jobs, clients: 1 }
operations: [{ at: 0s, client: c1, submit: {} }]
faults: [{ at: 20s, crash: { target: n2 } }]
checks:
  - mapreduce
  - { figure: { jobTime: { atLeast: 10m, atMost: 12m } } }
  - { figure: { tasksRecomputed: ">= 1" } }
  - { facts: { WorkerLost: ">= 1" } }
# Hadoop would take longer: YARN notices the expiry up to 200 s later, and its reducers give up on a map's output less
# readily.
diagnostics: { ignore: [mapreduce/fetch-failures, mapreduce/failure-detection] }
expect: pass
