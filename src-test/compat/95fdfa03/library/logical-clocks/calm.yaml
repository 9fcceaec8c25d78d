# yaml-language-server: $schema=../../scenario.schema.json
name: logical-clocks-calm
about: Does a lower timestamp mean that an event happened before another? Only with vector clocks. Lamport clocks also order most concurrent events.
seed: 1
duration: 10s
system: { protocol: logical-clocks, nodes: 3 }
workload: { service: timestamps, clients: 5, rate: 100/s }
checks:
  - logical-clocks
  - { availability: { atLeast: 99% } }
  - { figure: { orderedByLamport: { atLeast: 50% } } }
  - { figure: { wallInversions: { atMost: 0 } } }
expect: pass
