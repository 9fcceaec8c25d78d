# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r40-late-sync
about: A sync ends after the entries that it covered were overwritten, and a later leader counts itself for entries that it then loses (etcd-io/raft, append ABA race).
seed: 41
duration: 12s
system: { protocol: raft, nodes: 3, flaw: R40, config: { clientRetry: 5s } }
network: { latency: 1ms..5ms }
disk: { damage: 100% }
operations:
  # The clients learn who leads: n3.
  - { at: 500ms, client: c1, get: { key: k1 } }
  - { at: 500ms, client: c2, get: { key: k1 } }
  - { at: 500ms, client: c3, get: { key: k1 } }
  - { at: 500ms, client: c4, get: { key: k1 } }
  # Only n3 gets these, and its disk takes half a second for them.
  - { at: 1s, client: c1, put: { key: k1, value: a } }
  - { at: 1s, client: c2, put: { key: k1, value: b } }
  - { at: 1s, client: c3, put: { key: k1, value: c } }
  - { at: 1s, client: c4, put: { key: k1, value: d } }
faults:
  - { at: 990ms, for: 400ms, partition: [[n3, c1, c2, c3, c4], [n1, n2]] }
  - { at: 990ms, for: 900ms, disk: { target: n3, sync: 1000x } }
  - { at: 1380ms, for: 9s, partition: [[n1, n2, n3], [c1, c2, c3, c4]] }
  # The other leader's log, of two entries, has taken the place of n3's when n3 leads again.
  - { at: 2500ms, for: 1s, crash: { target: leader } }
  - { at: 2500ms, for: 1s, disk: { target: n3, sync: 60x } }
  - { on: { fact: BecameLeader, node: n3, nth: 2, after: 20ms }, for: 1s, crash: { target: n3 } }
  - { on: { fact: BecameLeader, node: n3, nth: 2, after: 20ms }, for: 8s, partition: { isolate: n1 } }
# A seed decides who leads, and when.
fuzz: { duration: 12s, faults: [], keep: [system, network, disk, clocks, workload, faults] }
expect: { violation: raft/leader-completeness }
