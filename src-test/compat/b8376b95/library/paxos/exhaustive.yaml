# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-exhaustive
about: Two proposers compete for one decision. Small enough for explore, which tries every order of their first ballots, with a crash of the third acceptor at any point.
seed: 1
duration: 1s
system: { protocol: paxos, nodes: 3, config: { proposers: [n1, n2] } }
operations:
  - { at: 1ms, client: c1, propose: { key: k1, value: a } }
  - { at: 1ms, client: c2, propose: { key: k1, value: b } }
# With these fixed choices, the clients ask different proposers.
explore: { crashes: 1, mayCrash: [n3], slowDisks: [], fixedChoices: true }
expect: pass
