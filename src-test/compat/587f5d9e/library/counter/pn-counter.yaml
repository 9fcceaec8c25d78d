# yaml-language-server: $schema=../../scenario.schema.json
name: counter-pn-counter
about: Sixteen servers count up and down over a network that loses, doubles and reorders, and crash now and then. Merging does not care, and all end at the same value.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 16, config: { kind: pn-counter, fanOut: 2, detector: phi } }
network: { latency: 1ms..10ms, loss: 5%, duplicate: 5% }
workload: { service: counters, clients: 16, rate: 100/s, keys: { count: 2 }, mix: { increment: 45%, decrement: 35%, count: 20% } }
faults:
  - { every: 4s, from: 2s, for: 3s, crash: { target: { random: 3 } } }
expect: pass
