# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r42-slow-heartbeat
about: A leader whose heartbeat is no shorter than the election timeout is replaced again and again, with its own help, although nothing fails (daos-stack/raft, pull request 70).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R42, config: { preVote: true } }
network: { latency: 5ms..25ms }
# Entries are heartbeats too: with many of them, nobody would notice.
workload: { service: kv, clients: 4, rate: 4/s, timeout: 1s }
checks: [linearizable, raft, { latency: { p90: "< 120ms" } }]
fuzz: { duration: 30s, faults: [], keep: [system, network, disk, clocks, workload, checks] }
expect: { violation: latency.p90 }
