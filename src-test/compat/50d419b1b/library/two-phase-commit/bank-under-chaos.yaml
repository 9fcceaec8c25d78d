# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-bank-under-chaos
about: Servers crash and messages are lost during bank transfers. Audits always see a consistent state.
seed: 1
duration: 60s
system: { protocol: two-phase-commit, nodes: 5 }
network: { latency: 1ms..10ms, loss: 1%, duplicate: 1% }
workload: { service: bank, clients: 5, rate: 10/s, open: unlimited, keys: { count: 10 }, timeout: 5s }
faults:
  - { random: 30/m, from: 1s, for: 100ms..1s, crash: { target: { random: 1 } } }
  # Whichever servers chance picks, the coordinator is among those that crash.
  - { at: 20s, for: 500ms, crash: { target: n1 } }
checks:
  - linearizable
  - two-phase-commit
  # The coordinator restarts, and participants in doubt ask for outcomes.
  - { facts: { Coordinates: ">= 2" } }
  - { messages: { Inquiry: ">= 1" } }
expect: pass
