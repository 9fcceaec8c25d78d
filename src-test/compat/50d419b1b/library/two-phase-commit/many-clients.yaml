# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-many-clients
about: The coordinator crashes under 200 clients. Despite many concurrent transactions, the dependency graph shows that the history is strictly serializable.
seed: 1
duration: 10s
system: { protocol: two-phase-commit, nodes: 3 }
workload: { service: txn, clients: 200, rate: 100/s, keys: { count: 200 } }
faults:
  - { at: 3s, for: 1s, crash: { target: n1 } }
checks:
  - strict-serializable
  - two-phase-commit
  # The coordinator restarts.
  - { facts: { Coordinates: ">= 2" } }
# The crash is meant to block clients, so that their transactions overlap.
diagnostics: { ignore: [faults/beyond-budget] }
expect: pass
