# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r10-late-initialization
about: A new leader sends entries before it has reset its followers' progress, and the late reset discards a match index of its own term (akka-raft#58).
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, flaw: R10, config: { electionTimeout: 150ms..200ms, pipeline: 4, entriesPerAppend: 1 } }
network: { latency: 1ms..10ms, duplicate: 30% }
disk: { sync: 20ms..50ms }
workload: { service: kv, clients: 4, rate: 100/s, mix: { put: 100% }, timeout: 1s }
faults:
  - { every: 1s, from: 1s, for: 400ms, partition: { isolate: leader } }
expect: { violation: raft/match-grows }
