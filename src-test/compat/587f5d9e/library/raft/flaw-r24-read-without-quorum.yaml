# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r24-read-without-quorum
about: A leader that answers reads without asking whether it still leads returns old values while it is cut off (etcd#741).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R24 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 6, rate: 60/s, keys: { count: 2 }, timeout: 1s }
faults:
  # Clients still reach the leader that is cut off from the other servers.
  - { every: 5s, from: 2s, for: 2s, partition: { isolate: leader } }
expect: { violation: linearizable }
