# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r38-rot-cut-off
about: A server cuts off damaged records that others rely on, and comes back in a term that it had left (Alagappan et al., FAST 2018).
seed: 1
duration: 60s
# A server that finds its disk damaged stays down, and not enough may be left.
recovery: false
system: { protocol: raft, nodes: 3, flaw: R38 }
network: { latency: 1ms..20ms }
workload: { service: kv, clients: 4, rate: 50/s, timeout: 1s }
faults:
  - { every: 3s, from: 1s, disk: { target: leader, corrupt: 10% } }
  - { every: 3s, from: 1100ms, for: 500ms, crash: { target: leader } }
# Rot is more than Raft tolerates and is drawn for no other seed; it keeps its promises all the same.
fuzz: { duration: 15s, keep: [system, network, workload, faults] }
expect: { violation: raft/term-grows }
