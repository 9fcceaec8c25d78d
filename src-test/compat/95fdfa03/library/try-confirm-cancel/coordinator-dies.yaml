# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-coordinator-dies
about: The coordinator crashes with many orders in progress. After its restart, decided orders are confirmed and the reservations of the others are released.
seed: 1
duration: 20s
system: { protocol: try-confirm-cancel, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 } }
faults:
  - { at: 5s, for: 3s, crash: { target: coordinator } }
expect: pass
