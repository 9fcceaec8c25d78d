# yaml-language-server: $schema=../../scenario.schema.json
name: saga-flaw-t12-charged-twice
about: The orchestrator crashes before it learns that a customer has paid. After its restart it retries, and the customer pays again.
seed: 1
duration: 2s
system: { protocol: saga, nodes: 5, flaw: T12 }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { on: { fact: CarriedOut, node: n3 }, for: 100ms, crash: { target: n1 } }
expect: { violation: saga/exactly-once }
