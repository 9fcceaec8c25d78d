# yaml-language-server: $schema=../../scenario.schema.json
name: counter-calm
about: With nothing going wrong, a counter on a replicated log gives each increment a number of its own, after a round trip to a majority.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 3 }
workload: { service: counters, clients: 5, rate: 100/s, keys: { count: 4 } }
checks: [linearizable, counter, { availability: { atLeast: 99% } }]
expect: pass
