# yaml-language-server: $schema=../../scenario.schema.json
name: counter-converges
about: Gossiping servers stay partitioned until the load ends. Afterwards every client reads the sum of all increments, as eventual consistency demands.
seed: 1
duration: 5s
system: { protocol: counter, nodes: 3, config: { kind: g-counter } }
workload: { service: counters, clients: 4, rate: 50/s, keys: { count: 2 } }
faults:
  - { at: 1s, partition: [[n1, n2, c1, c2], [n3, c3, c4]] }
checks: [eventual, counter]
expect: pass
