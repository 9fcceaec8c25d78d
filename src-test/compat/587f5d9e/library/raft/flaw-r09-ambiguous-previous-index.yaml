# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r09-ambiguous-previous-index
about: A leader tells the place of the second entry as that of the first, and a follower puts it there (akka-raft#58).
seed: 1
duration: 5s
system: { protocol: raft, nodes: 3, flaw: R09 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
expect: { violation: raft/log-matching }
