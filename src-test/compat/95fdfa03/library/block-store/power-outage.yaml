# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-power-outage
about: >-
  How likely is a loss if 1 % of 5 000 nodes do not return after a power outage? With disjoint copysets it is
  0.157 %, however many blocks they hold.
seed: 1
duration: 5s
system:
  protocol: block-store
  nodes: 5000
  config: { placement: copysets, preloadedBlocks: 100000, failTogether: 1% }
workload: { clients: 1, rate: 1/s, timeout: 5m, mix: { write: 100% } }
checks:
  - block-store
  - { figure: { lossProbability: { atLeast: 0.15%, atMost: 0.16% } } }
expect: pass
