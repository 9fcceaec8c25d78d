# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-refused-business
about: A transfer from an account with too little is a vote against it, not an error. The client is told, and no money moves.
seed: 1
duration: 5s
system: { protocol: two-phase-commit, nodes: 3 }
workload: { service: bank, clients: 2 }
operations:
  - { at: 1s, client: c1, transfer: { from: k1, to: k2, amount: 80 } }
  - { at: 2s, client: c1, transfer: { from: k1, to: k2, amount: 80 } }
  - { at: 3s, client: c2, audit: { accounts: [k1, k2] } }
expect: pass
