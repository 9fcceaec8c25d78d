# yaml-language-server: $schema=../../scenario.schema.json
name: raft-chaotic-network
about: A fifth of all messages is lost, a fifth arrives twice, and delays of up to a tenth of a second reorder the rest.
seed: 1
duration: 120s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 500ms..1s, heartbeat: 100ms, clientRetry: 500ms } }
network: { latency: 1ms..100ms, loss: 20%, duplicate: 20% }
workload: { service: kv, clients: 8, rate: 4/s, keys: { count: 8, distribution: uniform }, mix: { get: 50%, put: 20%, append: 20%, cas: 10% }, timeout: 10s }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { messages: { ClientRequest: ">= 1000" } } # for about 500 operations
expect: pass
