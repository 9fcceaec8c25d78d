# yaml-language-server: $schema=../../scenario.schema.json
name: generals-flaw-y03-unchecked-sender
about: Lieutenants do not check who sent an oral message, so one traitor also votes in the name of a loyal lieutenant.
seed: 1
duration: 1s
system: { protocol: generals, nodes: 4, flaw: Y03 }
network: { links: [{ from: n3, to: n2, latency: 10ms }] }
workload: { service: agreement, clients: 1 }
operations:
  - { at: 100ms, client: c1, attack: {} }
faults:
  - { at: 0s, traitor: { target: n4, lies: [{ send: impersonated, to: n2 }] } }
checks: [generals]
expect: { violation: generals/validity }
