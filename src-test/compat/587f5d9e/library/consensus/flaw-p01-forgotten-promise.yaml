# yaml-language-server: $schema=../../scenario.schema.json
name: consensus-flaw-p01-forgotten-promise
about: A member that restarts has forgotten how it voted, and lets its group choose a second value (Lamport 2001, section 2.5).
seed: 1
duration: 30s
system:
  protocol: consensus
  nodes: 9
  flaw: P01
  config: { quorum: { groups: [[n1, n2, n3], [n4, n5, n6], [n7, n8, n9]] } }
network: { latency: 1ms..20ms }
workload: { service: decision, clients: 6, rate: 60/s, keys: { count: 100, distribution: zipf } }
faults:
  # Members restart right after they have accepted, while their group is asked about the same key again.
  - { each: { fact: ProposalAccepted, chance: 10%, after: 0s..5ms }, for: 1ms..5ms, crash: { target: reporter } }
expect: { violation: consensus/promises-grow }
