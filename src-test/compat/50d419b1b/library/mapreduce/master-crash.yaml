# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-master-crash
about: >-
  Does a job start again when its master dies? No: the next master recovers the completed maps, and only the running
  attempts are lost.
seed: 1
duration: 2m
system:
  protocol: mapreduce
  nodes: 8
  config:
    job: { input: 8GiB, mapreduce.job.reduces: 4, map: { outputRatio: 0.1 } }
    hadoop: { yarn.am.liveness-monitor.expiry-interval-ms: 30000 }
workload: { service: jobs, clients: 1 }
operations: [{ at: 0s, client: c1, submit: {} }]
faults: [{ at: 30s, crash: { target: a1 } }]
checks:
  - mapreduce
  - { figure: { masterRestarts: ">= 1" } }
  - { figure: { tasksRecomputed: "<= 0" } }
  - { figure: { jobTime: "< 110s" } }
# The master expires after exactly 30 s. YARN checks periodically, and would notice up to 10 s later.
diagnostics: { ignore: [mapreduce/failure-detection] }
expect: pass
