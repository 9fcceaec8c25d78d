# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-calm
about: With no faults, six workers in three racks count the words of 24 blocks, and the output equals that of a sequential run.
seed: 1
duration: 5m
system:
  protocol: mapreduce
  nodes: 6
  config: { job: { function: word-count, input: 3GiB, mapreduce.job.reduces: 4 } }
network: { racks: [r1, r2, r3] }
workload: { service: jobs, clients: 1 }
fuzz: { nodes: { oneOf: [1, 2, 3, 3, 4, 4, 5, 6] }, loss: { between: [0%, 10%] } }
expect: pass
