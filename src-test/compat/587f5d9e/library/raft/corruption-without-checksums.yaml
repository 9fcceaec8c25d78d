# yaml-language-server: $schema=../../scenario.schema.json
name: raft-corruption-without-checksums
about: The same without checksums - Raft trusts what it receives, and a flipped bit is enough to break it.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: 1ms..5ms, corrupt: 2%, checksums: false }
workload: { service: kv, clients: 8, rate: 80/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
expect: violation
