# yaml-language-server: $schema=../../scenario.schema.json
name: lock-calm
about: With nothing going wrong, taking a free lock costs two commands in the log, and releasing it a third.
seed: 1
duration: 10s
system: { protocol: lock, nodes: 3 }
workload: { service: locks, clients: 5, rate: 30/s, keys: { count: 4 } }
checks: [lock, { availability: { atLeast: 99% } }]
expect: pass
