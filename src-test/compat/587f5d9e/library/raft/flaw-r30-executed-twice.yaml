# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r30-executed-twice
about: Without sessions, a command that a client sends again because the answer was lost is executed twice (Ongaro's dissertation, section 6.3).
seed: 1
duration: 30s
system: { protocol: raft, nodes: 3, flaw: R30 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 40/s, keys: { count: 2 }, mix: { get: 50%, append: 50% }, timeout: 1s }
faults:
  - { every: 1s, drop: { message: Answer } }
expect: { violation: linearizable }
