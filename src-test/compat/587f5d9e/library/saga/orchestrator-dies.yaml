# yaml-language-server: $schema=../../scenario.schema.json
name: saga-orchestrator-dies
about: The orchestrator dies in the middle of many orders. When it is back it goes on with each where it was, and nothing happens twice.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 } }
faults:
  - { at: 5s, for: 3s, crash: { target: orchestrator } }
expect: pass
