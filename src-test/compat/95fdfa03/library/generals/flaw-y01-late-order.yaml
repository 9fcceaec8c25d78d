# yaml-language-server: $schema=../../scenario.schema.json
name: generals-flaw-y01-late-order
about: A lieutenant accepts a traitor's order in the last round, when it can no longer relay it, and decides differently from the other.
seed: 1
duration: 1s
system: { protocol: generals, nodes: 3, flaw: Y01, config: { algorithm: signed } }
workload: { service: agreement, clients: 1 }
operations:
  - { at: 100ms, client: c1, attack: {} }
faults:
  - { at: 0s, traitor: { target: n1, lies: [{ send: opposite, to: n2, after: 150ms }] } }
checks: [generals]
expect: { violation: generals/agreement }
