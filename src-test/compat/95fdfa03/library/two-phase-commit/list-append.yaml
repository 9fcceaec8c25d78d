# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-list-append
about: Twenty clients read and append to a few lists. The history is serializable; compare it with the weaker isolation levels.
seed: 1
duration: 10s
system: { protocol: two-phase-commit, nodes: 4 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: list-append, clients: 20, rate: 200/s, keys: { count: 8 } }
checks: [serializable, snapshot-isolation, read-committed, two-phase-commit]
expect: pass
