# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r35-answer-before-sync
about: A follower that confirms entries before they are on its disk loses them in a crash, and with them what was committed (Jepsen on NATS 2.12.1).
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, flaw: R35 }
network: { latency: 1ms..5ms }
disk: { sync: 5ms..20ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
faults:
  # A follower crashes between its answer and its sync,
  - { each: { fact: Appended, chance: 1%, after: 1us..2ms }, stability: 500ms, for: 1ms..50ms, crash: { target: reporter } }
  # while one of the other two is cut off.
  - { random: 2/s, stability: 200ms, for: 200ms..1s, partition: { isolate: { random: 1 } } }
  - { random: 1/s, stability: 200ms, for: 500ms..1s, crash: { target: leader } }
expect: { violation: raft/leader-completeness }
