# yaml-language-server: $schema=../../scenario.schema.json
name: raft-majority-in-one-rack
about: Of two racks one holds the majority; the service outlives the smaller rack and stops with the larger.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 5 }
network: { racks: { large: [n1..n3], small: [n4, n5] } }
workload: { service: kv, clients: 6, rate: 40/s, timeout: 1s }
faults:
  - { at: 5s, for: 5s, crash: { target: small } }
  - { at: 15s, for: 5s, crash: { target: large } }
checks: [linearizable, raft, { availability: { atLeast: 95% } }]
# Losing the majority is the subject, and clients wait until it is back.
diagnostics: { ignore: [faults/beyond-budget, load/clients-behind] }
expect: { violation: availability }
