# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-flaw-t21-own-decision
about: Without a coordinator, each participant commits if it has pre-committed and aborts otherwise, as many descriptions suggest. One crash is enough to split the outcome.
seed: 1
duration: 1s
system: { protocol: three-phase-commit, flaw: T21 }
network: { links: [{ from: n1, to: n3, latency: 5ms }], fifo: true }
operations:
  - { at: 10ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { on: { fact: PreCommitted, node: n2 }, for: 900ms, crash: { target: n1 } }
expect: { violation: three-phase-commit/one-outcome }
