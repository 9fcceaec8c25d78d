# yaml-language-server: $schema=../../scenario.schema.json
name: consensus-flaw-p02-own-value
about: A proposer that insists on its own value overrides one that enough groups have chosen (Lamport 2001, section 2.2, P2c).
seed: 1
duration: 30s
system:
  protocol: consensus
  nodes: 9
  flaw: P02
  config: { quorum: { groups: [[n1, n2, n3], [n4, n5, n6], [n7, n8, n9]] } }
network: { latency: 1ms..20ms }
workload: { service: decision, clients: 20, rate: 200/s, keys: { count: 500, distribution: zipf } }
expect: { violation: consensus/chosen-stays }
