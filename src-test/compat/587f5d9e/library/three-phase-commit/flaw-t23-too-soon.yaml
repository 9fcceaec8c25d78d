# yaml-language-server: $schema=../../scenario.schema.json
name: three-phase-commit-flaw-t23-too-soon
about: A participant takes over and commits while another one is uncertain. If it died now, the other would abort.
seed: 1
duration: 1s
system: { protocol: three-phase-commit, flaw: T23 }
network: { links: [{ from: n1, to: n3, latency: 5ms }], fifo: true }
operations:
  - { at: 10ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { on: { fact: PreCommitted, node: n2 }, for: 900ms, crash: { target: n1 } }
expect: { violation: three-phase-commit/nobody-uncertain }
fuzz: { keep: [network] }
