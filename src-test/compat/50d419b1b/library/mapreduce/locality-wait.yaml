# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-locality-wait
about: >-
  Should a map wait for a worker that has its block? Yes, behind slow rack uplinks: with a wait of 3s all maps are
  local, and a sum over 40 workers takes 6 s instead of 10 s.
seed: 1
duration: 30s
system:
  protocol: mapreduce
  nodes: 40
  config:
    job: { function: sum, input: 5GiB, map: { rate: 50MB/s, outputRatio: 0 } }
    localityWait: 3s
    speculation: { policy: none }
network: { racks: [r1, r2, r3, r4, r5, r6, r7, r8], nodeBandwidth: 1Gbit/s, rackBandwidth: 500Mbit/s }
workload: { service: jobs, clients: 1 }
operations: [{ at: 0s, client: c1, submit: {} }]
checks:
  - mapreduce
  - { figure: { nodeLocalMaps: ">= 95%" } }
  - { figure: { jobTime: "< 8s" } }
# The times leave out the start of containers, which Hadoop adds with and without the wait.
diagnostics: { ignore: [mapreduce/task-overhead] }
expect: pass
