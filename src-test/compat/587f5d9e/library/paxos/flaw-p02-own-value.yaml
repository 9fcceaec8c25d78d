# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-flaw-p02-own-value
about: A proposer that insists on its own value overrides one that was chosen (Lamport 2001, section 2.2, P2c).
seed: 1
duration: 30s
system: { protocol: paxos, nodes: 3, flaw: P02, config: { learners: [n1] } }
network: { latency: 1ms..20ms }
workload: { service: decision, clients: 6, rate: 60/s, keys: { count: 100, distribution: zipf } }
expect: { violation: paxos/chosen-stays }
