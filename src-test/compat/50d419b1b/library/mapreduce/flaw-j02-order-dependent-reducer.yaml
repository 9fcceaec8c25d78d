# yaml-language-server: $schema=../../scenario.schema.json
name: mapreduce-flaw-j02-order-dependent-reducer
about: A reducer keeps the last value of each key, so the result depends on the order in which the maps finish. Here a slow worker delays the first map.
seed: 1
duration: 5m
system: { protocol: mapreduce, nodes: 3, flaw: J02, config: { job: { function: sum, input: 384MiB } } }
operations:
  - { at: 0s, client: c1, submit: {} }
faults:
  - { at: 0s, slow: { target: n1, factor: 2x } }
expect: { violation: mapreduce/correct-output }
