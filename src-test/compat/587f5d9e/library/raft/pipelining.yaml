# yaml-language-server: $schema=../../scenario.schema.json
name: raft-pipelining
about: Over a slow network leaders have up to eight messages of a few entries under way to each follower; with one, the slowest operations take twice as long.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { pipeline: 8, entriesPerAppend: 4 } }
network: { latency: 5ms..30ms, duplicate: 1% }
workload: { service: kv, clients: 32, rate: 160/s, keys: { count: 64 }, mix: { get: 30%, put: 70% }, timeout: 1s }
faults:
  - { at: 20s, for: 1s, crash: { target: leader } }
checks: [linearizable, raft, { latency: { p99: "< 800ms" } }]
expect: pass
