# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r20-conflicting-entry
about: An old leader installs a snapshot, but keeps its own entry at the end of it, and all later appends fail (hashicorp/raft#697).
seed: 1
duration: 10s
system: { protocol: raft, nodes: 3, flaw: R20, config: { snapshotEvery: 1 } }
network: { latency: 1ms..5ms }
operations:
  # Nobody writes before the third server is gone, so that no newer snapshot helps.
  - { at: 5s, client: c1, put: { key: k1, value: v } }
faults:
  # The first leader, n3, is cut off before anyone has its first entry.
  - { on: { fact: BecameLeader, nth: 1 }, for: 600ms, partition: { isolate: leader } }
  - { on: { fact: SnapshotInstalled, nth: 1 }, crash: { target: n1 } }
# Only the network, the disks and the clocks are randomized.
fuzz: { faults: [], keep: [system, workload, faults] }
# n1 crashes only after n3 is back, which the budget cannot tell from the triggers.
# The flaw blocks the put, whatever its timeout.
diagnostics: { ignore: [faults/beyond-budget, load/timeout] }
expect: { violation: liveness }
