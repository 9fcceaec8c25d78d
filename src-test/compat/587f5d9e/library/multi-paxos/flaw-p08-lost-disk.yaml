# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-flaw-p08-lost-disk
about: A server that lost its disk goes on as the member that it was; what it had accepted is forgotten, and a slot gets a second value (Michael and others, DISC 2017, on Paxos Made Live, where it waits, but not long enough).
seed: 1
duration: 60s
system: { protocol: multi-paxos, nodes: 3, flaw: P08 }
network: { latency: 1ms..10ms }
workload: { service: kv, clients: 8, rate: 100/s, keys: { count: 4 }, timeout: 1s }
faults:
  - { every: 4s, from: 2s, for: 500ms, wipe: { target: follower } }
expect: { violation: multi-paxos/chosen-by-quorum }
