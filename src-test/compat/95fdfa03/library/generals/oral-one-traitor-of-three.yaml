# yaml-language-server: $schema=../../scenario.schema.json
name: generals-oral-one-traitor-of-three
about: With oral messages, three generals cannot tolerate one traitor, because the loyal lieutenant cannot tell which of the others lies.
seed: 1
duration: 1s
system: { protocol: generals, nodes: 3 }
workload: { service: agreement, clients: 1 }
operations:
  - { at: 100ms, client: c1, attack: {} }
faults:
  - { at: 0s, traitor: { target: n3, lies: [{ send: opposite, to: n2 }] } }
checks: [generals]
expect: { violation: generals/validity }
