# yaml-language-server: $schema=../../scenario.schema.json
name: raft-index-reads-calm
about: While nothing fails, a read by index costs a round of messages to all servers on top of its request and its answer, and the time of that round.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 5, config: { reads: index } }
network: { latency: 1ms }
workload: { service: kv, clients: 8, rate: 400/s, mix: { get: 100% }, timeout: 1s }
checks: [linearizable, raft, { messagesPerOperation: "< 10" }, { latency: { p90: "< 10ms" } }]
expect: pass
