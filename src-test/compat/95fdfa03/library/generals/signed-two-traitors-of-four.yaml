# yaml-language-server: $schema=../../scenario.schema.json
name: generals-signed-two-traitors-of-four
about: Signed messages that are run for one traitor fail with two, who sign a second order and show it to one lieutenant in the last round.
seed: 1
duration: 1s
system: { protocol: generals, nodes: 4, config: { algorithm: signed, maxTraitors: 1 } }
workload: { service: agreement, clients: 1 }
operations:
  - { at: 100ms, client: c1, attack: {} }
faults:
  - { at: 0s, traitor: { target: n1, lies: [] } }
  - { at: 0s, traitor: { target: n2, lies: [{ send: opposite, to: n3 }] } }
checks: [generals]
expect: { violation: generals/agreement }
