# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-coordinator-dies-early
about: The coordinator crashes when its prepare request has reached only one of two participants. The other has not voted, so it aborts when asked, and the first releases its locks without the coordinator.
seed: 1
duration: 10s
system: { protocol: two-phase-commit, nodes: 3 }
workload: { timeout: 3s }
operations:
  - { at: 1s, client: c1, update: { write: [k1, k2], value: v1 } }
  - { at: 3s, client: c2, read: { keys: [k1, k2] } }
faults:
  - { at: 0s, drop: { from: n1, to: n3, message: Prepare } }
  - { at: 1001500us, for: 500ms, crash: { target: n1 } }
checks:
  - linearizable
  - two-phase-commit
  # n2 asks, and is out of doubt long before the coordinator restarts.
  - { messages: { Inquiry: ">= 1" } }
  - { figure: { longestInDoubt: "< 200ms" } }
  - { facts: { Coordinates: ">= 2" } }
expect: pass
