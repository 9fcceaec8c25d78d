# yaml-language-server: $schema=../../scenario.schema.json
name: raft-bridge
about: n3 is the only server that both halves can talk to; whoever leads, a majority is still within reach.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 8s, for: 16s, partition: { bridge: n3 } }
checks: [linearizable, raft]
expect: pass
