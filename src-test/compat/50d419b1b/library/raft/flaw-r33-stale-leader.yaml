# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r33-stale-leader
about: A leader that reaches one other server only, and never steps down, keeps that server from electing a new one with the rest (Howard and Abraham, 2020).
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, flaw: R33, config: { preVote: true, checkQuorum: true } }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  # The clocks of the others start slow, so that n4 leads.
  - { at: 0s, for: 2s, clock: { target: [n1, n2, n3, n5], drift: -60% } }
  - { at: 5s, for: 30s, crash: { target: n5 } }
  - { at: 6s, for: 29s, partition: { links: [[n4, n1], [n4, n3]] } }
checks: [linearizable, raft, { availability: { atLeast: 90% } }]
# If only a majority heals, servers that reach just part of it stay disruptive to the end.
fuzz:
  nodes: { between: [5, 7] }
  config: { preVote: { oneOf: [true] }, checkQuorum: { oneOf: [true] } }
  faults: [partition, crash]
# Clients fall behind in the outage that the flaw causes.
diagnostics: { ignore: [load/clients-behind] }
expect: { violation: availability }
