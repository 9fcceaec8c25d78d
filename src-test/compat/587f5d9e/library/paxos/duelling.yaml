# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-duelling
about: Five clients ask five proposers for the same decision at the same time; random back-off lets one through.
seed: 1
duration: 5s
system: { protocol: paxos, nodes: 5 }
operations:
  - { at: 1000ms, client: c1, propose: { key: k1, value: v11 } }
  - { at: 1000ms, client: c2, propose: { key: k1, value: v12 } }
  - { at: 1000ms, client: c3, propose: { key: k1, value: v13 } }
  - { at: 1000ms, client: c4, propose: { key: k1, value: v14 } }
  - { at: 1000ms, client: c5, propose: { key: k1, value: v15 } }
  - { at: 2000ms, client: c1, propose: { key: k2, value: v21 } }
  - { at: 2000ms, client: c2, propose: { key: k2, value: v22 } }
  - { at: 2000ms, client: c3, propose: { key: k2, value: v23 } }
  - { at: 2000ms, client: c4, propose: { key: k2, value: v24 } }
  - { at: 2000ms, client: c5, propose: { key: k2, value: v25 } }
  - { at: 3000ms, client: c1, propose: { key: k3, value: v31 } }
  - { at: 3000ms, client: c2, propose: { key: k3, value: v32 } }
  - { at: 3000ms, client: c3, propose: { key: k3, value: v33 } }
  - { at: 3000ms, client: c4, propose: { key: k3, value: v34 } }
  - { at: 3000ms, client: c5, propose: { key: k3, value: v35 } }
checks: [linearizable, paxos, { latency: { max: "< 500ms" } }]
expect: pass
