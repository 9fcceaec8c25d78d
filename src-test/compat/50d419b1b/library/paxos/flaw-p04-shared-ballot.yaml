# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-flaw-p04-shared-ballot
about: Two proposers use the same ballot, and each asks the acceptors to accept its own value in it (Lamport 2001, section 2.5).
seed: 1
duration: 30s
system: { protocol: paxos, nodes: 3, flaw: P04 }
network: { latency: 1ms..20ms }
workload: { service: decision, clients: 6, rate: 60/s, keys: { count: 100, distribution: zipf } }
expect: { violation: paxos/one-value-per-ballot }
