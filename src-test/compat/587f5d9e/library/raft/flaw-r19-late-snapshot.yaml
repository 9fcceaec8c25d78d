# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r19-late-snapshot
about: A snapshot reaches a follower that is ahead of it, and takes the place of newer entries (camunda#6092).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R19, config: { snapshotEvery: 3, entriesPerAppend: 4, pipeline: 4 } }
network: { latency: 1ms..60ms, loss: 15%, duplicate: 10% }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
expect: { violation: raft/leader-completeness }
