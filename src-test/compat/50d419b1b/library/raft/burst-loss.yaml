# yaml-language-server: $schema=../../scenario.schema.json
name: raft-burst-loss
about: Links go bad for a fifth of a second every few seconds and then lose nine messages of ten.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, burst: { good: 3s, bad: 200ms, loss: 90% } }
workload: { service: kv, clients: 8, open: unlimited, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 97% } }
  - { facts: { BecameCandidate: ">= 3" } } # a burst can outlast an election timeout
expect: pass
