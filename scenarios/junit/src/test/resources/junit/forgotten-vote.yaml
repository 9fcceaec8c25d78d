name: forgotten-vote
about: A voter that forgets its vote in a restart lets two leaders be elected in one term, under some seeds.
duration: 10s
system: { protocol: raft, nodes: 3, flaw: R04, config: { electionTimeout: 150ms..170ms, heartbeat: 50ms } }
network: { latency: 1ms..30ms }
workload: { service: kv, clients: 2, rate: 10/s, timeout: 1s }
faults:
  - { every: 1s, from: 500ms, for: 300ms, drop: { message: AppendEntries, count: 1000 } }
  - { random: 8/s, stability: 20ms, for: 1ms..5ms, crash: { target: { random: 1 } } }
