# yaml-language-server: $schema=../../scenario.schema.json
name: generals-flaw-y02-replayed-signature
about: Signatures cover no sequence number, so a traitor cancels an attack with the commander's signed retreat from an earlier agreement.
seed: 1
duration: 1s
system: { protocol: generals, nodes: 3, flaw: Y02, config: { algorithm: signed } }
workload: { service: agreement, clients: 1 }
operations:
  - { at: 100ms, client: c1, retreat: {} }
  - { at: 500ms, client: c1, attack: {} }
faults:
  - { at: 0s, traitor: { target: n3, lies: [{ send: replayed, to: n2 }] } }
checks: [generals]
expect: { violation: generals/validity }
