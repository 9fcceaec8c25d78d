# yaml-language-server: $schema=../../scenario.schema.json
name: raft-corruption-with-checksums
about: One message in fifty is altered on its way; checksums turn every alteration into a loss.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: 1ms..5ms, corrupt: 2%, checksums: true }
workload: { service: kv, clients: 8, rate: 80/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 98% } }
  - { latency: { p99: "> 100ms" } } # clients wait for lost messages, and retry
expect: pass
