# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-duelling
about: Fifteen clients ask five proposers for the same decision at the same time; random back-off lets one through.
seed: 1
duration: 5s
system: { protocol: paxos, nodes: 5 }
# On a fast network, a refused proposer learns the decision before its back-off ends.
network: { latency: 10ms..30ms }
operations:
  # Each client picks a proposer at random, so it takes more than five to reach them all.
  - { at: 1s, client: c1, propose: { key: k1, value: v1 } }
  - { at: 1s, client: c2, propose: { key: k1, value: v2 } }
  - { at: 1s, client: c3, propose: { key: k1, value: v3 } }
  - { at: 1s, client: c4, propose: { key: k1, value: v4 } }
  - { at: 1s, client: c5, propose: { key: k1, value: v5 } }
  - { at: 1s, client: c6, propose: { key: k1, value: v6 } }
  - { at: 1s, client: c7, propose: { key: k1, value: v7 } }
  - { at: 1s, client: c8, propose: { key: k1, value: v8 } }
  - { at: 1s, client: c9, propose: { key: k1, value: v9 } }
  - { at: 1s, client: c10, propose: { key: k1, value: v10 } }
  - { at: 1s, client: c11, propose: { key: k1, value: v11 } }
  - { at: 1s, client: c12, propose: { key: k1, value: v12 } }
  - { at: 1s, client: c13, propose: { key: k1, value: v13 } }
  - { at: 1s, client: c14, propose: { key: k1, value: v14 } }
  - { at: 1s, client: c15, propose: { key: k1, value: v15 } }
checks:
  - linearizable
  - paxos
  - { latency: { max: "< 1s" } }
  # More ballots than proposers: some were refused, and tried again.
  - { facts: { BallotStarted: "> 5" } }
expect: pass
