# yaml-language-server: $schema=../../scenario.schema.json
name: logical-clocks-clock-jump
about: What if one wall clock is an hour ahead for a second? Every hybrid clock follows it and stays there, even across a restart, and only the counters advance.
seed: 1
duration: 10s
system: { protocol: logical-clocks, nodes: 3 }
workload: { service: timestamps, clients: 5, rate: 100/s }
faults:
  - { at: 2s, clock: { target: n1, jump: 1h } }
  - { at: 3s, clock: { target: n1, jump: -1h } }
  - { at: 5s, for: 500ms, crash: { target: n2 } }
checks:
  - logical-clocks
  - { figure: { maxHybridLead: { atLeast: 59m, atMost: 1h } } }
  - { figure: { maxHybridCounter: { atLeast: 500 } } }
expect: pass
