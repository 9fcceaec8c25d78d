# mapreduce/committed-once is broken: the output of job 1 was deleted after it had been committed
# Run it: ./faultline replay min/mapreduce.yaml
# Shrink further: ./faultline shrink min/mapreduce.yaml
name: mapreduce-flaw-j01-committed-twice-minimal
semantics: 5
duration: 45.0135s
system:
  protocol: mapreduce
  nodes: { workers: 3, masters: 1, resourcemanagers: 1, namenodes: 1, journalnodes: 1 }
  flaw: J01
operations:
  - { at: 0s, client: c1, submit: {} }
faults:
  - { at: 39.905545601s, for: 5s, crash: { target: a1 } }
checks: [mapreduce/committed-once]
found:
  check: mapreduce/committed-once
  version: 0.1.0+95fdfa0
  witness: [m1 became the active name node in epoch 1, "m1 applied edit 11, Delete[path=/jobs/1/output]"]
