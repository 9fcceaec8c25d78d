# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-flaw-p06-counted-across-ballots
about: A learner adds up acceptances of different ballots and takes for chosen what no quorum accepted in one (Lamport 2001, section 2.2).
seed: 1
duration: 30s
system: { protocol: paxos, nodes: 5, flaw: P06, config: { learning: from-acceptors, patience: 30ms } }
network: { latency: 1ms..20ms, loss: 20% }
workload: { service: decision, clients: 6, rate: 60/s, keys: { count: 500, distribution: zipf } }
expect: { violation: paxos/chosen-by-quorum }
