# yaml-language-server: $schema=../../scenario.schema.json
name: logical-clocks-max-offset
about: Can a wall clock that is an hour ahead be contained? With maxOffset the hybrid clocks stay at their own wall clocks, but every message of that server is rejected.
seed: 1
duration: 10s
system: { protocol: logical-clocks, nodes: 3, config: { maxOffset: 500ms } }
workload: { service: timestamps, clients: 5, rate: 100/s }
faults:
  - { at: 2s, clock: { target: n1, jump: 1h } }
checks:
  - logical-clocks
  - { figure: { maxHybridLead: { atMost: 0s } } }
  - { figure: { rejectedMessages: { atLeast: 170, atMost: 260 } } }
expect: pass
