# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-coordinator-dies
about: The coordinator dies in the middle of many orders. When it is back, those that it had decided are confirmed, and what was reserved for the others is given back.
seed: 1
duration: 20s
system: { protocol: try-confirm-cancel, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 } }
faults:
  - { at: 5s, for: 3s, crash: { target: coordinator } }
expect: pass
