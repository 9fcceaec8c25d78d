# yaml-language-server: $schema=../../scenario.schema.json
name: counter-staleness
about: Without faults, most reads of a gossiping counter miss some increments, but only those of the last few rounds.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 5, config: { kind: g-counter } }
workload: { service: counters, clients: 6, rate: 100/s, keys: { count: 1 } }
checks: [eventual, counter, { staleness: { p99: "< 1s" } }]
expect: pass
