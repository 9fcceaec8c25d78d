# yaml-language-server: $schema=../../scenario.schema.json
name: counter-flaw-n22-one-number
about: Servers that gossip one number and take the greater do converge, on too little. Convergence alone proves nothing.
seed: 1
duration: 2s
system: { protocol: counter, nodes: 3, flaw: N22, config: { kind: g-counter } }
workload: { service: counters, clients: 6, rate: 50/s, keys: { count: 1 }, mix: { increment: 100% } }
expect: { violation: counter/no-lost-increments }
