# yaml-language-server: $schema=../../scenario.schema.json
name: saga-flaw-t25-undoes-everything
about: An order is refused for insufficient funds. The orchestrator compensates every step, including those that it never requested.
seed: 1
duration: 2s
system: { protocol: saga, nodes: 5, flaw: T25, config: { initialBalance: 3 } }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
  - { at: 50ms, client: c1, order: { customer: k1, item: k3 } }
expect: { violation: saga/undoes-what-was-asked }
