# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-flaw-j01-committed-twice
about: A job master crashes after it has committed the output, and its successor deletes that output to run the job again.
seed: 1
duration: 5m
system: { protocol: mapreduce, nodes: 3, flaw: J01 }
operations:
  - { at: 0s, client: c1, submit: {} }
faults:
  - { on: { fact: JobCommitted }, for: 5s, crash: { target: a1 } }
expect: { violation: mapreduce/committed-once }
