# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-snapshot-catch-up
about: A server is down for so long that the slots it missed are gone; it gets a snapshot in chunks, and the rest as values.
seed: 1
duration: 40s
system: { protocol: multi-paxos, nodes: 3, config: { snapshotEvery: 200, snapshotChunk: 8 } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 100 }, mix: { get: 20%, put: 80% }, timeout: 1s }
faults:
  - { at: 5s, for: 10s, crash: { target: follower } }
  - { at: 20s, for: 10s, crash: { target: n1 } }
checks:
  - linearizable
  - multi-paxos
  - { availability: { atLeast: 95% } }
  # A snapshot of 100 keys takes 13 chunks.
  - { facts: { InstalledSnapshot: ">= 1" } }
  - { messages: { SnapshotPart: ">= 10" } }
expect: pass
