# yaml-language-server: $schema=../../scenario.schema.json
name: redlock-calm
about: With no faults, Redlock needs one round trip and no disk write, which is why it is popular.
seed: 1
duration: 10s
system: { protocol: redlock, nodes: 5 }
workload: { service: locks, clients: 5, rate: 30/s, keys: { count: 4 } }
checks: [redlock, { availability: { atLeast: 99% } }]
expect: pass
