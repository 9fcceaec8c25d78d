# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-refused-business
about: A transfer with insufficient funds is a no vote, not an error. The client gets a refusal, and no money moves.
seed: 1
duration: 5s
system: { protocol: two-phase-commit, nodes: 3 }
workload: { service: bank, clients: 2 }
operations:
  - { at: 1s, client: c1, transfer: { from: k1, to: k2, amount: 80 } }
  - { at: 2s, client: c1, transfer: { from: k1, to: k2, amount: 80 } }
  - { at: 3s, client: c2, audit: { accounts: [k1, k2] } }
checks:
  - linearizable
  - two-phase-commit
  - { messages: { Refusal: ">= 1" } }
  - { outcomes: { refused: ">= 1", failed: "<= 0" } }
expect: pass
