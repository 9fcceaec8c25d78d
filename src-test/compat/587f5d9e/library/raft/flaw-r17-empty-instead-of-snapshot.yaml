# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r17-empty-instead-of-snapshot
about: An old leader gets an empty request instead of the snapshot, and commits its own entry (willemt/raft#118).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R17, config: { snapshotEvery: 1 } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 1, rate: 1/s, timeout: 1s }
faults:
  # The first leader is cut off before anyone has its first entry.
  - { on: { fact: BecameLeader, nth: 1 }, for: 600ms, partition: { isolate: leader } }
# Few writes, so that the old leader needs just the entry that the snapshot ends with.
fuzz: { duration: 5s, keep: [system, network, workload], faults: [partition, crash] }
expect: { violation: raft/state-machine-safety }
