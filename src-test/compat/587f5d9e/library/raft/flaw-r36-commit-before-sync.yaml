# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r36-commit-before-sync
about: A single server that commits an entry before it is on its disk loses what it acknowledged (etcd#14370).
seed: 1
duration: 60s
system: { protocol: raft, nodes: 1, flaw: R36 }
network: { latency: 1ms..5ms }
disk: { sync: 5ms..20ms }
workload: { service: kv, clients: 4, rate: 200/s, timeout: 1s }
faults:
  - { each: { disk: before-sync, chance: 1% }, stability: 1s, for: 10ms..100ms, crash: { target: n1 } }
expect: { violation: raft/leader-completeness }
