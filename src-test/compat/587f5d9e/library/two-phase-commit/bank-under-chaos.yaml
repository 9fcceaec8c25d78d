# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-bank-under-chaos
about: Servers crash and messages get lost while money moves. What audits see is always what one bank would hold.
seed: 1
duration: 60s
system: { protocol: two-phase-commit, nodes: 5 }
network: { latency: 1ms..10ms, loss: 1%, duplicate: 1% }
workload: { service: bank, clients: 5, rate: 10/s, keys: { count: 10 } }
faults:
  - { random: 30/m, from: 1s, for: 100ms..1s, crash: { target: { random: 1 } } }
expect: pass
