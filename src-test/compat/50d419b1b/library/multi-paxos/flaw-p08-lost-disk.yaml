# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-flaw-p08-lost-disk
about: A server that lost its disk keeps voting under its old identity, so a slot counts as chosen without a quorum of the members (Michael and others, DISC 2017, on Paxos Made Live, where it waits, but not long enough).
seed: 1
duration: 60s
system: { protocol: multi-paxos, nodes: 3, flaw: P08 }
network: { latency: 1ms..10ms }
workload: { service: kv, clients: 8, rate: 100/s, keys: { count: 4 }, timeout: 1s }
faults:
  - { every: 4s, from: 2s, for: 500ms, wipe: { target: follower } }
# The first wipe, which the correct protocol tolerates, ends this run. The others are for campaigns.
diagnostics: { ignore: [faults/broken-assumption] }
expect: { violation: multi-paxos/chosen-by-quorum }
