# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r06-duplicate-vote
about: A candidate that counts a vote again when its message arrives again wins without a majority (akka-raft#45).
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, flaw: R06, config: { electionTimeout: 150ms..200ms, heartbeat: 50ms } }
network: { latency: 1ms..20ms, duplicate: 20% }
workload: { service: kv, clients: 2, rate: 10/s, timeout: 1s }
faults:
  # On the smaller side of a partition, one vote that comes twice makes a majority.
  - { random: 1/s, stability: 500ms, for: 500ms..1s, partition: { split: minority } }
expect: { violation: raft/leader-completeness }
