# yaml-language-server: $schema=../../scenario.schema.json
name: try-confirm-cancel-coordinator-dies
about: The coordinator crashes with several orders in progress. After its restart, decided orders are confirmed and the reservations of the others are released.
seed: 1
duration: 15s
system: { protocol: try-confirm-cancel, nodes: 5 }
# On this network an order takes over 100 ms, so orders overlap.
network: { latency: 30ms }
workload: { service: orders, clients: 20, rate: 100/s, open: unlimited, timeout: 10s, keys: { count: 100 } }
faults:
  # One order has just been decided, and the next ones are still being reserved.
  - { on: { fact: Recorded, nth: 500 }, for: 3s, crash: { target: coordinator } }
checks:
  - try-confirm-cancel
  # Only the reservations of orders that the coordinator lost are released.
  - { facts: { Undone: ">= 1" } }
  - { timeToRecover: "< 5s" }
expect: pass
