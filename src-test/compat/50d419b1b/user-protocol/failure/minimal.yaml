# store/never-goes-back is broken: the value that n1 reports went back from 2 to 1, but it must never decrease
# Run it: ./faultline run fz/store/fuzz/store-never-goes-back-77f4b053/minimal.yaml --classpath store/classes
# Shrink further: ./faultline shrink fz/store/fuzz/store-never-goes-back-77f4b053/minimal.yaml --classpath store/classes
name: store-minimal
semantics: 8
seed: 39
duration: 51.41151ms
system: { protocol: store, nodes: 1 }
operations:
  - { at: 2.792271ms, client: c2, write: { value: c2-44 } }
  - { at: 42ms, client: c3, write: { value: c3-54 } }
  - { at: 49.41151ms, client: c2, write: { value: c2-53 } }
faults:
  - { at: 0s, for: 42ms, disk: { target: n1, sync: 450x } }
  - { at: 45.958562ms, for: 3.2ms, crash: { target: n1 } }
checks: [store/never-goes-back]
found:
  check: store/never-goes-back
  version: 1.1.0+50d419b
  witness: [n1 durable (version 2), n1 durable (version 1)]

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 8 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  fault  slow disk n1 for 42ms
#    2       2.8 ms  c2     asks: write c2-44
#    3       3.8 ms  n1     Request from c2 arrives: durable (version 1)
#    4      42.0 ms  c3     asks: write c3-54
#    5      43.0 ms  n1     Request from c3 arrives: durable (version 2)
#    6      46.0 ms  fault  crash n1 for 3.2ms
#    7      51.4 ms  c1     asks: write c1-probe-1
#    8      52.4 ms  n1     Request from c1 arrives: durable (version 1)
