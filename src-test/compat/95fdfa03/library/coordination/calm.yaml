# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-calm
about: With no faults, clients create, read and watch entries, win elections and join groups, each in one session.
seed: 1
duration: 10s
system: { protocol: coordination, nodes: 3 }
workload: { service: tree, clients: 5, rate: 100/s, keys: { count: 4 } }
checks: [linearizable, coordination, { availability: { atLeast: 99% } }]
expect: pass
