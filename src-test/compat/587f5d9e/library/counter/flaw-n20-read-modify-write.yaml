# yaml-language-server: $schema=../../scenario.schema.json
name: counter-flaw-n20-read-modify-write
about: Consensus does not help a client that reads, adds and writes back. Two read the same value, and one increment is gone.
seed: 1
duration: 2s
system: { protocol: counter, nodes: 3, flaw: N20 }
workload: { service: counters, clients: 2 }
operations:
  - { at: 800ms, client: c1, count: { counter: visits } }
  - { at: 800ms, client: c2, count: { counter: visits } }
  - { at: 1s, client: c1, increment: { counter: visits } }
  - { at: 1s, client: c2, increment: { counter: visits } }
checks: [counter]
expect: { violation: counter/no-lost-increments }
