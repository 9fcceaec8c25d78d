# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r37-lost-disk
about: A server comes back with a blank disk and responds under its old identity, as if it had promised nothing (Vanlightly, raft-tlaplus). Two of five servers are behind when a third loses its disk and the leader stops. Without the flaw, the third stays inactive until an operator adds it again with its new disk.
seed: 1
duration: 42s
system: { protocol: raft, nodes: 5, flaw: R37 }
network: { latency: 1ms..20ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  - { id: behind, every: 4s, from: 1s, for: 1s, partition: { isolate: { random: 2 } } }
  - { id: stop, every: 4s, from: 2.005s, for: 1s, crash: { target: leader } }
  - { id: wipe-n1, every: 8s, from: 2s, for: 20ms, wipe: { target: n1 } }
  - { id: wipe-n2, every: 8s, from: 6s, for: 20ms, wipe: { target: n2 } }
  - { id: replace-n1, every: 8s, from: 3.1s, for: 1.8s, replace: { target: n1, by: n1 } }
  - { id: replace-n2, every: 8s, from: 7.1s, for: 1.8s, replace: { target: n2, by: n2 } }
fuzz: { keep: [system, faults, network, clocks, disk], faults: [partition, drop, delay] }
expect: { violation: raft/leader-completeness }
