# yaml-language-server: $schema=../../scenario.schema.json
name: file-lock-calm
about: With nothing going wrong, a file with an owner and a time in it is a lock as good as any.
seed: 1
duration: 10s
system: { protocol: file-lock, nodes: 1 }
workload: { service: locks, clients: 5, rate: 30/s, keys: { count: 4 } }
checks: [file-lock, { availability: { atLeast: 99% } }]
expect: pass
