# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r07-old-vote
about: A candidate that counts a late vote of an earlier term leads a term in which the voter chose another (akka-raft#46).
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, flaw: R07, config: { electionTimeout: 150ms..200ms, heartbeat: 50ms } }
network: { latency: 1ms..30ms }
workload: { service: kv, clients: 2, rate: 10/s, timeout: 1s }
faults:
  # Leaders fall silent, and the votes for the next ones take longer than an election.
  - { every: 1s, from: 500ms, for: 500ms, drop: { message: AppendEntries, count: 1000 } }
  - { every: 1s, from: 500ms, for: 500ms, delay: { message: Vote, by: 170ms, count: 1000 } }
expect: { violation: raft/election-safety }
