# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r14-stuck-commit
about: A leader whose log holds an uncommitted entry of an earlier term never commits anything again (raftos, pull request 30).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R14 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  - { at: 5s, for: 2s, crash: { target: leader } }
expect: { violation: raft/commit-follows-majority }
