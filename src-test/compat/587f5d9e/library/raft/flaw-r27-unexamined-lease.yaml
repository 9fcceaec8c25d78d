# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r27-unexamined-lease
about: A leader that is cut off answers from its lease until the next check of its majority, while another already leads (sofa-jraft, pull request 34).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R27, config: { reads: lease, checkQuorum: true } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 6, rate: 200/s, keys: { count: 2 }, timeout: 1s }
faults:
  # Clients still reach the leader that is cut off from the other servers.
  - { every: 2s, from: 1s, for: 1s, partition: { isolate: leader } }
fuzz: { config: { sessions: 0, reads: lease, checkQuorum: true, clientRetry: 50ms }, keep: [faults] }
expect: { violation: linearizable }
