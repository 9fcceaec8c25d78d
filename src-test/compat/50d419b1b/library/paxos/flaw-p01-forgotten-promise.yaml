# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-flaw-p01-forgotten-promise
about: An acceptor forgets in a crash what it accepted, and promises without reporting it, which would let a second value be chosen (Lamport 2001, section 2.5).
seed: 1
duration: 30s
system: { protocol: paxos, nodes: 3, flaw: P01 }
network: { latency: 1ms..20ms }
workload: { service: decision, clients: 6, rate: 60/s, keys: { count: 100, distribution: zipf } }
faults:
  # Acceptors restart right after they have accepted, while others are asked about the same key.
  - { each: { fact: ProposalAccepted, chance: 30%, after: 0s..5ms }, for: 1ms..5ms, crash: { target: reporter } }
expect: { violation: paxos/promises-grow }
