# yaml-language-server: $schema=../../scenario.schema.json
name: file-lock-calm
about: With no faults, a file that holds an owner and a timestamp works as a lock.
seed: 1
duration: 10s
system: { protocol: file-lock, nodes: 1 }
workload: { service: locks, clients: 5, rate: 30/s, keys: { count: 4 } }
checks: [file-lock, { availability: { atLeast: 99% } }]
expect: pass
