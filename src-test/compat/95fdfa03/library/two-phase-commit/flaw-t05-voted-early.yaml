# yaml-language-server: $schema=../../scenario.schema.json
name: two-phase-commit-flaw-t05-voted-early
about: A participant votes before persisting its writes and loses them in a crash, so a committed write disappears (Gray 1978).
seed: 4
duration: 1s
system: { protocol: two-phase-commit, flaw: T05 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
  - { at: 500ms, client: c2, read: { keys: [k1, k2] } }
faults:
  - { on: { fact: VotedYes, node: n2 }, for: 5ms, crash: { target: n2 } }
expect: { violation: linearizable }
