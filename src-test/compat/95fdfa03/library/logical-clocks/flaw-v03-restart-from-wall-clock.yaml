# yaml-language-server: $schema=../../scenario.schema.json
name: logical-clocks-flaw-v03-restart-from-wall-clock
about: A server restarts its hybrid clock from its wall clock, which was set back while it was down. Its next event is ordered before its previous one.
seed: 1
duration: 2s
system: { protocol: logical-clocks, nodes: 3, flaw: V03 }
workload: { service: timestamps, clients: 3, rate: 50/s }
faults:
  - { at: 0s, clock: { target: n1, jump: 5s } }
  - { at: 1s, for: 100ms, crash: { target: n1 } }
  - { at: 1050ms, clock: { target: n1, jump: -5s } }
  # A message from a peer would move the hybrid clock forward again.
  - { at: 1s, partition: { isolate: n1 } }
expect: { violation: logical-clocks/hybrid-order }
