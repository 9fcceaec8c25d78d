# yaml-language-server: $schema=../../scenario.schema.json
name: raft-leadership-transfer
about: An operator moves leadership from server to server; each leader brings its successor up to date and hands over, and clients hardly notice.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 5, config: { preVote: true, checkQuorum: true } }
network: { latency: 1ms..3ms }
workload: { service: kv, clients: 8, rate: 200/s, timeout: 1s }
faults:
  - { at: 5s, transfer: { target: n1 } }
  - { at: 10s, transfer: { target: n2 } }
  - { at: 15s, transfer: { target: n3 } }
  - { at: 20s, transfer: { target: n4 } }
  - { at: 25s, transfer: { target: n5 } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 99% } }
  - { latency: { p99: "< 150ms" } }
  - { messages: { TimeoutNow: ">= 4" } } # n1 may lead already
expect: pass
