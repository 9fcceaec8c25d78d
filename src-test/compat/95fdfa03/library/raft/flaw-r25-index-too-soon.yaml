# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r25-index-too-soon
about: A new leader with a slow disk sends a follower its commit index before it has committed anything itself, and the follower's clients miss what was acknowledged (tikv, pull request 9239).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R25, config: { followerReads: true, heartbeat: 100ms } }
network: { latency: 1ms..5ms }
disk: { sync: 1ms..5ms }
workload: { service: kv, clients: 12, rate: 100/s, keys: { count: 1 }, mix: { get: 80%, put: 20% }, timeout: 1s }
faults:
  - { every: 2s, from: 1s, for: 1s, crash: { target: leader } }
  - { each: { fact: BecameCandidate, chance: 100% }, for: 500ms, disk: { target: reporter, sync: 50x } }
fuzz: { config: { sessions: 0, followerReads: true }, keep: [faults] }
expect: { violation: linearizable }
