# yaml-language-server: $schema=../../scenario.schema.json
name: generals-calm
about: Without traitors, four generals agree on the commander's order in two rounds and nine oral messages.
seed: 1
duration: 10s
system: { protocol: generals, nodes: 4 }
workload: { service: agreement, clients: 2, rate: 5/s }
checks:
  - generals
  - { figure: { messagesPerAgreement: { atLeast: 9, atMost: 9 } } }
expect: pass
