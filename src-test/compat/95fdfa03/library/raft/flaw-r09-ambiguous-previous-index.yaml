# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r09-ambiguous-previous-index
about: A leader sends the second entry with the previous index of the first, and a follower stores it at the wrong index (akka-raft#58).
seed: 1
duration: 5s
system: { protocol: raft, nodes: 3, flaw: R09 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 100/s, timeout: 1s }
expect: { violation: raft/log-matching }
