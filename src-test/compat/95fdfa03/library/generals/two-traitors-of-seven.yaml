# yaml-language-server: $schema=../../scenario.schema.json
name: generals-two-traitors-of-seven
about: Seven generals agree although the commander and a lieutenant lie, at the cost of three rounds and 156 oral messages.
seed: 1
duration: 10s
system: { protocol: generals, nodes: 7, config: { maxTraitors: 2 } }
workload: { service: agreement, clients: 2, rate: 5/s }
faults:
  - { at: 0s, traitor: { target: [n1, n7], lies: [{ send: opposite, share: 50% }] } }
checks:
  - generals
  - { figure: { messagesPerAgreement: { atLeast: 156, atMost: 156 } } }
expect: pass
