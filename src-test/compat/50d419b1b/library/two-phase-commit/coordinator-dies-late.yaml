# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-coordinator-dies-late
about: The coordinator crashes when only one participant knows the decision and has moved on to the next transaction. The other learns the decision from it and releases its locks promptly.
seed: 1
duration: 10s
system: { protocol: two-phase-commit, nodes: 3 }
operations:
  - { at: 1s, client: c1, update: { write: [k1, k2], value: kept } }
  - { at: 1020ms, client: c2, update: { write: [k1], value: next } }
  - { at: 3s, client: c2, read: { keys: [k1, k2] } }
faults:
  - { at: 0s, drop: { from: n1, to: n3, message: Decision } }
  - { on: { fact: Finished, node: n2, nth: 2 }, for: 1s, crash: { target: n1 } }
checks:
  - linearizable
  - two-phase-commit
  - { figure: { longestInDoubt: "< 200ms" } }
  # n3 has to ask, and the coordinator restarts.
  - { messages: { Inquiry: ">= 1" } }
  - { facts: { Coordinates: ">= 2" } }
expect: pass
