# generals/agreement is broken: n3 decided agreement c1-1 differently from n2, and both are loyal
# Run it: ./faultline replay min/generals.yaml
# Shrink further: ./faultline shrink min/generals.yaml
name: generals-flaw-y01-late-order-minimal
semantics: 5
seed: 271
duration: 252ms
system: { protocol: generals, nodes: 3, config: { algorithm: signed }, flaw: Y01 }
operations:
  - { at: 50ms, client: c1, attack: {} }
faults:
  - { at: 0s, traitor: { target: n1, lies: [{ send: opposite, to: n2, share: 100%, after: 150ms }] } }
checks: [generals/agreement]
found: { check: generals/agreement, version: 0.1.0+95fdfa0, witness: [n3 decided to attack in agreement c1-1] }

# What has to happen, in 13 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  fault  traitor n1 for 252ms: became a traitor
#    2      50.0 ms  c1     asks: attack : proposed attack in agreement c1-1
#    3      51.0 ms  n1     Propose from c1 arrives: joined agreement c1-1, lied to n2: 'opposite' in place of its
#                           Relay, late
#    4      51.0 ms  n2     Begin from c1 arrives: joined agreement c1-1
#    5      51.0 ms  n3     Begin from c1 arrives: joined agreement c1-1
#    6      52.0 ms  n3     Relay from n1 arrives: received attack from n1 in agreement c1-1
#    7     151.0 ms  n3     end of round fires
#    8     152.0 ms  n2     Relay from n3 arrives: received attack from n3 in agreement c1-1
#    9     201.0 ms  n1     late send fires
#   10     202.0 ms  n2     Relay from n1 arrives: received retreat from n1 in agreement c1-1
#   11     251.0 ms  n1     end of round fires: decided to attack in agreement c1-1
#   12     251.0 ms  n2     end of round fires: decided to retreat in agreement c1-1
#   13     251.0 ms  n3     end of round fires: decided to attack in agreement c1-1
