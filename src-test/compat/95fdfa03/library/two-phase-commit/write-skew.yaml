# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-write-skew
about: Under snapshot isolation, two doctors each see that the other is on call, and both sign off. No serial order explains that.
seed: 1
duration: 1s
system: { protocol: two-phase-commit, config: { isolation: snapshot-isolation } }
operations:
  - { at: 1ms, client: c1, update: { write: [alice, bob], value: on-call } }
  - { at: 20ms, client: c1, update: { read: [alice, bob], write: [alice], value: away } }
  - { at: 20ms, client: c2, update: { read: [alice, bob], write: [bob], value: away } }
checks: [serializable, snapshot-isolation, two-phase-commit]
expect: { violation: serializable }
