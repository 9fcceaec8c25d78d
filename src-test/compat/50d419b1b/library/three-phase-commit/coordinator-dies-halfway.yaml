# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-coordinator-dies-halfway
about: The coordinator crashes after its pre-commit has reached only one of two participants. That one takes over, pre-commits the other, and only then commits.
seed: 1
duration: 3s
system: { protocol: three-phase-commit, nodes: 3 }
network: { links: [{ from: n1, to: n3, latency: 5ms }], fifo: true }
operations:
  - { at: 1s, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { on: { fact: PreCommitted, node: n2 }, for: 1s, crash: { target: n1 } }
checks:
  - linearizable
  - three-phase-commit
  - { figure: { longestInDoubt: "< 500ms" } }
  # The coordinator sends two pre-commits, and the participant that takes over a third.
  - { facts: { TookOver: ">= 1" } }
  - { messages: { PreCommit: ">= 3" } }
expect: pass
