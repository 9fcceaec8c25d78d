# yaml-language-server: $schema=../../scenario.schema.json
name: raft-crash-at-sync
about: Servers crash at the worst moments of a disk - just before a sync completes, and just after, before they can act on it.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { on: { disk: before-sync, node: n1, nth: 20 }, for: 1s, crash: { target: n1 } }
  - { on: { disk: after-sync, node: n2, nth: 200 }, for: 1s, crash: { target: n2 } }
  - { on: { disk: before-sync, node: n3, nth: 500 }, for: 1s, crash: { target: n3 } }
  - { on: { fact: BecameLeader, nth: 2, after: 2ms }, for: 1s, crash: { target: leader } }
checks:
  - linearizable
  - raft
  - { facts: { Recovered: ">= 8" } } # five starts, and a restart after each crash at a sync
expect: pass
