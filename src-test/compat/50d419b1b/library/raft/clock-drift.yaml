# yaml-language-server: $schema=../../scenario.schema.json
name: raft-clock-drift
about: Clocks run up to five percent wrong, the leader's at half speed for a while and a follower's at double speed, and a wall clock jumps an hour; Raft does not care.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
clocks: { drift: 5%, offset: 10s }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 10s, for: 15s, clock: { target: leader, drift: -50% } }
  - { at: 30s, for: 15s, clock: { target: follower, drift: 100% } }
  - { at: 48s, clock: { target: n2, jump: 1h } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { facts: { BecameLeader: "<= 1" } } # the first leader stays
# The jump is meant to have no effect: Raft never reads the wall clock.
diagnostics: { ignore: [faults/no-effect] }
expect: pass
