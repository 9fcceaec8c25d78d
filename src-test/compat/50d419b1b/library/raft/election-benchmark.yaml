# yaml-language-server: $schema=../../scenario.schema.json
name: raft-election-benchmark
about: The election benchmark of the Raft paper (section 9.3, figure 16); four servers with different logs replace a leader that crashes within its heartbeat interval.
seed: 1
duration: 20s
system:
  protocol: raft
  nodes: 5
  config: { electionTimeout: 150ms..155ms, heartbeat: 75ms, entriesPerAppend: 1, clientRetry: 10s }
network: { latency: 100us..400us }
# A round trip and a write to disk together took about 15 ms; a vote needs two writes.
disk: { sync: { exponential: { mean: 4.5ms } } }
operations:
  # Each entry reaches one server less: n2 has four of them in the end, n3 three, n4 two, n5 one.
  - { at: 1s, client: c1, put: { key: k1, value: v1 } }
  - { at: 1.1s, client: c2, put: { key: k2, value: v2 } }
  - { at: 1.2s, client: c3, put: { key: k3, value: v3 } }
  - { at: 1.3s, client: c4, put: { key: k4, value: v4 } }
faults:
  # The clocks of the others start slow, so that n1 leads.
  - { at: 0s, for: 900ms, clock: { target: [n2, n3, n4, n5], drift: -90% } }
  # A follower whose answers are lost gets heartbeats, but no further entry.
  - { at: 950ms, for: 1s, partition: { oneWay: { from: n5, to: n1 } } }
  - { at: 1050ms, for: 900ms, partition: { oneWay: { from: n4, to: n1 } } }
  - { at: 1150ms, for: 800ms, partition: { oneWay: { from: n3, to: n1 } } }
  - { at: 1250ms, for: 700ms, partition: { oneWay: { from: n2, to: n1 } } }
  # At any moment of a heartbeat interval.
  - { each: { fact: Appended, node: n2, after: 500ms..575ms }, from: 1.25s, until: 1.35s, for: 15s, crash: { target: n1 } }
checks:
  - raft
  - { facts: { BecameLeader: ">= 2" } }
# The leader cannot commit the last two puts, and a retry would change the logs.
diagnostics: { ignore: [load/timeout] }
expect: pass
