# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-quorum-unanimous
about: Where all nine servers have to agree, one that is down for half of the time stops all new decisions for half of the time.
seed: 1
duration: 20s
system:
  protocol: paxos
  nodes: 9
  config: { learners: [n1, n2], thrifty: true, quorum: unanimous }
workload: { service: decision, clients: 6, rate: 50/s, open: unlimited, keys: { count: 5000 }, timeout: 1s }
faults:
  - { at: 5s, for: 10s, crash: { target: n9 } }
# There is no quorum without the ninth server, so thrifty proposers save nothing: 36 messages when all are up.
checks: [{ availability: { atLeast: 95% } }]
# The point is that one crash is too many.
diagnostics: { ignore: [faults/beyond-budget] }
expect: { violation: availability }
