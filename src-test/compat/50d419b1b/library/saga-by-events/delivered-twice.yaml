# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-delivered-twice
about: Many acknowledgements are lost, so the broker redelivers events. The services deduplicate them, and no customer pays twice.
seed: 1
duration: 20s
system: { protocol: saga-by-events, nodes: 5 }
network: { duplicate: 10% }
workload: { service: orders, clients: 10, rate: 50/s, keys: { count: 100 } }
faults:
  - { every: 20ms, drop: { message: Delivered } }
checks:
  - saga-by-events
  - { availability: { atLeast: 99% } }
  # Some orders wait until the broker sends an unacknowledged event again.
  - { latency: { p99: "> 40ms" } }
expect: pass
