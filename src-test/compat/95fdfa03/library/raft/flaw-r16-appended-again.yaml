# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r16-appended-again
about: Compacted entries are resent and appended a second time (willemt/raft#118).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R16, config: { snapshotEvery: 2 } }
network: { latency: 1ms..30ms, duplicate: 20% }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
expect: { violation: raft/log-matching }
