# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-exhaustive
about: In a partition, a participant that has the pre-commit commits, and one that lacks it aborts. With --beyond-budget, explore finds a shortest trace of this by itself.
seed: 1
duration: 1s
system: { protocol: three-phase-commit, nodes: 3 }
operations:
  - { at: 100ms, client: c1, update: { write: [k1, k2], value: v1 } }
# For an ordinary run; explore ignores faults.
faults:
  - { at: 104ms, for: 800ms, partition: [[n1, n2, c1], [n3]] }
checks: [three-phase-commit/one-outcome]
# A server suspects its peers if time passes without their heartbeats: a pause, and then its own heartbeat timer.
explore: { pauses: 2, timers: { heartbeat: 2 }, slowDisks: [] }
expect: { violation: three-phase-commit/one-outcome }
