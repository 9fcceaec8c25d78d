# yaml-language-server: $schema=../../scenario.schema.json
name: raft-lease-reads-calm
about: While nothing fails, a read by lease costs its request and its answer, and no time beyond that.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 5, config: { reads: lease } }
network: { latency: 1ms }
workload: { service: kv, clients: 8, rate: 400/s, mix: { get: 100% }, timeout: 1s }
checks: [linearizable, raft, { messagesPerOperation: "< 3" }, { latency: { p90: "< 2.5ms" } }]
expect: pass
