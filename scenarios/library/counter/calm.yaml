# yaml-language-server: $schema=../../scenario.schema.json
name: counter-calm
about: With no faults, a counter on a replicated log gives each increment a unique value after one round trip to a majority.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 3 }
workload: { service: counters, clients: 5, rate: 100/s, keys: { count: 4 } }
checks: [counter, { availability: { atLeast: 99% } }]
expect: pass
