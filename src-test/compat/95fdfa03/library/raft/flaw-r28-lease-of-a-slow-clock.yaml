# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r28-lease-of-a-slow-clock
about: A lease ignores clock drift, although the drift is within the declared bound (etcd#6005).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R28, config: { reads: lease, clockError: 40%, electionTimeout: 150ms..200ms, heartbeat: 20ms, clientRetry: 30ms } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 6, rate: 400/s, keys: { count: 2 }, timeout: 1s }
faults:
  - { at: 0s, clock: { target: n1, drift: -40% } }
  - { at: 0s, clock: { target: [n2, n3], drift: 40% } }
  - { every: 2s, from: 1s, for: 500ms, transfer: { target: n1 } }
  # Clients still reach the leader that is cut off from the other servers.
  - { every: 2s, from: 2s, for: 1s, partition: { isolate: n1 } }
fuzz: { config: { sessions: 0, reads: lease, clockError: 40%, clientRetry: 30ms }, keep: [faults] }
expect: { violation: linearizable }
