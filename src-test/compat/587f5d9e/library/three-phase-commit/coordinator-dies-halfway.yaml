# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-coordinator-dies-halfway
about: The coordinator dies when it has told one participant that all voted for the transaction, and not yet the other. The first takes over, tells the other, and only then commits.
seed: 1
duration: 3s
system: { protocol: three-phase-commit, nodes: 3 }
network: { links: [{ from: n1, to: n3, latency: 5ms }], fifo: true }
operations:
  - { at: 1s, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { on: { fact: PreCommitted, node: n2 }, for: 1s, crash: { target: n1 } }
checks: [linearizable, three-phase-commit, { level: { inDoubt: { lasts: "< 500ms" } } }]
expect: pass
