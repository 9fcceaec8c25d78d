# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-contended-keys
about: Twenty clients want the same few keys. Older transactions wait for younger ones, younger ones give way, and nobody waits in a circle.
seed: 1
duration: 20s
system: { protocol: two-phase-commit, nodes: 4 }
workload: { service: txn, clients: 20, rate: 100/s, keys: { count: 4 } }
checks: [linearizable, two-phase-commit, { availability: { atLeast: 99% } }]
expect: pass
