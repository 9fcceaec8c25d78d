# yaml-language-server: $schema=../../scenario.schema.json
name: counter-flaw-n22-one-number
about: Servers gossip a single number and keep the maximum. They converge, but on too low a value, so convergence alone proves nothing.
seed: 1
duration: 2s
system: { protocol: counter, nodes: 3, flaw: N22, config: { kind: g-counter } }
workload: { service: counters, clients: 6, rate: 50/s, keys: { count: 1 }, mix: { increment: 100% } }
expect: { violation: counter/no-lost-increments }
