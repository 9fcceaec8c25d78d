# yaml-language-server: $schema=../../scenario.schema.json
name: raft-catch-up-far-behind
about: A server is down for most of the run; when it is back, another one crashes permanently, so that nothing commits until it has caught up.
seed: 1
duration: 50s
system: { protocol: raft, nodes: 3, config: { snapshotEvery: 100, snapshotChunk: 8 } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 64 }, mix: { get: 30%, put: 70% }, timeout: 1s }
faults:
  - { at: 2s, for: 40s, crash: { target: n3 } }
  - { at: 42.01s, crash: { target: n1 } }
checks:
  - linearizable
  - raft
  - { facts: { Recovered: ">= 4" } } # three starts, and the return of n3
  - { facts: { SnapshotInstalled: ">= 1" } }
  - { availability: { atLeast: 99% } }
expect: pass
