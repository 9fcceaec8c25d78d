# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r04-forgotten-vote
about: A voter that forgets its vote in a restart votes twice in one term, and two leaders are elected (akka-raft#62).
seed: 1
duration: 15s
system: { protocol: raft, nodes: 3, flaw: R04, config: { electionTimeout: 150ms..170ms, heartbeat: 50ms } }
network: { latency: 1ms..30ms }
workload: { service: kv, clients: 2, rate: 10/s, timeout: 1s }
faults:
  # Heartbeats get lost for a while, so that both followers stand for election at nearly the same time,
  - { every: 1s, from: 500ms, for: 300ms, drop: { message: AppendEntries, count: 1000 } }
  # and voters restart quickly enough to be asked for their vote twice in one term.
  - { each: { fact: Voted, chance: 30% }, for: 1ms..5ms, crash: { target: reporter } }
# With leader stickiness servers hardly ever vote twice, so the settings are pinned.
fuzz: { keep: [system, faults] }
expect: { violation: raft/election-safety }
