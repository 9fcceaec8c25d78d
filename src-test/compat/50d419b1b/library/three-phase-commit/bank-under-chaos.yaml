# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-bank-under-chaos
about: Servers crash during bank transfers. Messages are slow but arrive within the timeout, and audits always see a consistent state.
seed: 1
duration: 60s
system: { protocol: three-phase-commit, nodes: 5 }
network: { latency: 1ms..10ms, duplicate: 1% }
workload: { service: bank, clients: 5, rate: 10/s, keys: { count: 10 }, timeout: 5s }
faults:
  - { random: 10/m, from: 1s, for: 100ms..1s, crash: { target: { random: 1 } } }
checks:
  - linearizable
  - three-phase-commit
  # Servers notice that others are down.
  - { facts: { Missed: ">= 1" } }
expect: pass
