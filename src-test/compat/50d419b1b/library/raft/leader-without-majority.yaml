# yaml-language-server: $schema=../../scenario.schema.json
name: raft-leader-without-majority
about: The leader can talk to one server only, and another is down; with check-quorum it steps down, and the others elect a leader (Howard and Abraham, 2020).
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { preVote: true, checkQuorum: true } }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  # The clocks of the others start slow, so that n4 leads.
  - { at: 0s, for: 2s, clock: { target: [n1, n2, n3, n5], drift: -60% } }
  - { at: 5s, for: 30s, crash: { target: n5 } }
  - { at: 6s, for: 29s, partition: { links: [[n4, n1], [n4, n3]] } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 90% } }
  - { facts: { LostQuorum: ">= 1" } }
expect: pass
