# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-gaps
about: The leader crashes after replicating a later slot but not an earlier one; its successor fills the gap with a no-op.
seed: 1
duration: 5s
system: { protocol: multi-paxos, nodes: 3, config: { entriesPerAppend: 1, pipeline: 8 } }
workload: { timeout: 3s }
operations:
  # With these writes the clients find the leader.
  - { at: 1s, client: c1, put: { key: k1, value: a } }
  - { at: 1s, client: c2, put: { key: k2, value: b } }
  - { at: 2s, client: c1, put: { key: k1, value: c } }
  - { at: 2000100us, client: c2, put: { key: k2, value: d } }
  - { at: 4s, client: c1, get: { key: k1 } }
  - { at: 4s, client: c2, get: { key: k2 } }
faults:
  # Nobody else gets the value of slot 3, and the leader crashes as soon as slot 4 has arrived,
  # before a heartbeat could repeat slot 3.
  - { at: 2000900us, drop: { message: Accept, count: 2 } }
  - { at: 2002200us, for: 1s, crash: { target: leader } }
checks:
  - linearizable
  - multi-paxos
  # Four writes, and from the successor the no-op, slot 4 again and the retry of the lost write.
  - { facts: { Proposed: ">= 7" } }
expect: pass
