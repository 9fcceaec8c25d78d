# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r13-match-set-back
about: A reordered response lowers the leader's match index (raftos#25).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R13 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  - { every: 1s, delay: { message: AppendAccepted, by: 100ms } }
expect: { violation: raft/match-grows }
