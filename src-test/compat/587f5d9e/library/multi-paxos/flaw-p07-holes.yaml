# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-flaw-p07-holes
about: A new leader that does not fill the holes between the slots it recovers leaves all behind them unexecuted (summerset, pull request 19).
seed: 1
duration: 30s
system: { protocol: multi-paxos, nodes: 3, flaw: P07, config: { entriesPerAppend: 1, pipeline: 8 } }
network: { latency: 1ms..10ms }
workload: { service: kv, clients: 16, rate: 200/s, keys: { count: 16 }, mix: { get: 20%, put: 80% }, timeout: 1s }
faults:
  # Nobody else gets the value of one slot, and the leader crashes with the next ones on their way.
  - { every: 3s, from: 2s, drop: { message: Accept, count: 2 } }
  - { every: 3s, from: 2.025s, for: 1s, crash: { target: leader } }
expect: { violation: multi-paxos/holes-are-filled }
