# yaml-language-server: $schema=../../scenario.schema.json
name: counter-flaw-n21-no-lock
about: A single server without a lock reads the counter for a second client while it is still writing it for the first.
seed: 1
duration: 2s
system: { protocol: counter, nodes: 1, flaw: N21, config: { kind: single } }
workload: { service: counters, clients: 2 }
operations:
  - { at: 1s, client: c1, increment: { counter: visits } }
  - { at: 1s, client: c2, increment: { counter: visits } }
checks: [counter]
expect: { violation: counter/no-lost-increments }
