# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r21-phantom-members
about: An isolated leader appends a configuration after many entries that nobody else gets. The snapshot that it installs later replaces them all, but not the configuration (openraft#1808).
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, spares: 1, flaw: R21, config: { snapshotEvery: 3 } }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 30, rate: 300/s, timeout: 500ms }
faults:
  - { id: isolate, every: 2s, from: 1s, for: 260ms..600ms, partition: { isolate: leader } }
  - { id: grow, every: 4s, from: 1.1s, for: 1s, add: { target: spare, learner: true } }
  - { id: shrink, every: 4s, from: 3.1s, for: 1s, remove: { target: n4 } }
fuzz: { keep: [system, workload, faults], duration: 30s }
expect: { violation: raft/members-from-log }
