# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-replace-dead-server
about: >-
  What does a server's death and replacement cost at QUORUM? A few requests time out before clients avoid it, and no
  write is lost.
seed: 1
duration: 50s
system:
  protocol: quorum-store
  nodes: 4
  spares: 1
  config: { readConsistency: QUORUM, writeConsistency: QUORUM }
workload: { clients: 2, rate: 50/s, keys: { count: 10000 }, mix: { get: 50%, put: 50% } }
faults:
  - { at: 10s, crash: { target: n1 } }
  - { at: 35s, replace: { target: n1, by: n5 } }
checks:
  - quorum-store
  - { availability: { atLeast: 99% } }
  - { writesLost: "<= 0" }
  - { figure: { moveTime: "<= 5s" } }
# Clients give up after 2 s, the Java driver's default, before the servers do. The new server streams only the rows of
# this run; a real one can need hours.
diagnostics: { ignore: [load/timeout, quorum-store/streaming] }
expect: pass
