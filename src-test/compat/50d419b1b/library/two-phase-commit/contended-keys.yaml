# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-contended-keys
about: Twenty clients contend for a few keys. Older transactions wait for younger ones and younger ones abort (wait-die), so there is no deadlock.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: txn, clients: 20, rate: 100/s, keys: { count: 4 } }
checks:
  - linearizable
  - two-phase-commit
  - { availability: { atLeast: 99% } }
  # A participant answers with Conflict when the younger transaction has to abort.
  - { messages: { Conflict: ">= 300" } }
expect: pass
