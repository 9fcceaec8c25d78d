# yaml-language-server: $schema=../../scenario.schema.json
name: counter-single-server
about: One server with a lock is the fastest counter that is exact. While it is down nobody counts, and what it confirmed is on its disk when it is back.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 1, config: { kind: single } }
workload: { service: counters, clients: 6, rate: 100/s, keys: { count: 1 } }
faults:
  - { at: 3s, for: 4s, crash: { target: n1 } }
expect: pass
