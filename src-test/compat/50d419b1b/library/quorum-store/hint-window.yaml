# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-hint-window
about: >-
  Does a replica catch up after an outage longer than max_hint_window? Only on the writes of the window; without a repair
  it stays stale.
seed: 1
duration: 4h
system: { protocol: quorum-store, nodes: 3 }
workload: { clients: 2, rate: 10/m, keys: { count: 1000 }, mix: { get: 50%, put: 50% } }
history: full
faults:
  - { at: 10m, for: 220m, kill: { target: n3 } }
checks:
  - quorum-store
  - { figure: { hintsDropped: { atLeast: 100 } } }
  - { figure: { divergentKeys: { atLeast: 100 } } }
# Hints for the same key are merged. Cassandra delivers each, which takes longer and gives the same data.
diagnostics: { ignore: [quorum-store/hint-delivery] }
expect: pass
