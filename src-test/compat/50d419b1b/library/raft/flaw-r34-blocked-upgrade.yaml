# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r34-blocked-upgrade
about: A server with a high term and a short log, and one with a low term and a longer log, block each other after an upgrade to pre-vote, when old terms get no answer (etcd#8501).
seed: 1
duration: 40s
system:
  protocol: raft
  nodes: 5
  flaw: R34
  # Both settings change at once, as they did there.
  config: { preVote: false, checkQuorum: true }
  upgrade: { preVote: true, checkQuorum: false }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  # n1 keeps losing elections, and its term rises.
  - { at: 2s, for: 11s, partition: { isolate: n1 } }
  - { at: 4s, for: 200ms, upgrade: { target: n2 } }
  - { at: 6s, for: 200ms, upgrade: { target: n3 } }
  - { at: 8s, for: 200ms, upgrade: { target: n4 } }
  - { at: 10s, for: 200ms, upgrade: { target: n5 } }
  - { at: 12s, for: 200ms, upgrade: { target: n1 } }
  # Three are left, n1 among them, and none can win.
  - { at: 14s, for: 24s, crash: { target: [n4, n5] } }
checks: [linearizable, raft, { availability: { atLeast: 80% } }]
# Only the timing and placement of client requests, and the order of timers, are randomized.
fuzz: { faults: [], keep: [system, network, disk, clocks, workload, faults, checks] }
# Clients fall behind in the outage that the flaw causes.
diagnostics: { ignore: [load/clients-behind] }
expect: { violation: availability }
