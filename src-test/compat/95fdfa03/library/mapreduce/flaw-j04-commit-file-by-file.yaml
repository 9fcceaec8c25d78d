# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-flaw-j04-commit-file-by-file
about: A worker crashes while its task moves files into the output one by one, and the next attempt puts its own beside them.
seed: 1
duration: 5m
system: { protocol: mapreduce, nodes: 4, flaw: J04, config: { filesPerTask: 20 } }
operations:
  - { at: 0s, client: c1, submit: {} }
faults:
  - { on: { fact: CommitGranted, after: 50ms }, for: 5s, crash: { target: n1 } }
expect: { violation: mapreduce/committed-once }
