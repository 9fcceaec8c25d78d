# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r31-read-before-replay
about: A server that comes back answers reads before it has replayed its log, and forgets what it had answered before (etcd#3879).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 1, flaw: R31 }
network: { latency: 1ms..5ms }
disk: { sync: 5ms..20ms }
workload: { service: kv, clients: 6, rate: 200/s, keys: { count: 2 }, timeout: 1s }
faults:
  - { every: 2s, for: 10ms, crash: { target: n1 } }
expect: { violation: linearizable }
