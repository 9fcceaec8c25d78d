# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r01-commit-by-counting
about: A leader commits an entry of an earlier term by counting replicas, which does not keep a later leader from overwriting it (Ongaro's dissertation, figure 3.7).
seed: 1
duration: 120s
system: { protocol: raft, nodes: 5, flaw: R01, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms, entriesPerAppend: 1 } }
network: { latency: 1ms..40ms, loss: 5% }
workload: { service: kv, clients: 4, rate: 40/s, timeout: 1s }
faults:
  - { random: 1/s, from: 1s, stability: 100ms, for: 100ms..600ms, crash: { target: leader } }
  - { random: 1/s, from: 1s, stability: 100ms, for: 200ms..1s, partition: { split: minority } }
expect: { violation: raft/commit-own-term }
