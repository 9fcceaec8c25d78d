# counter/no-lost-increments is broken: at rest visits is 1 at n1, and what clients did makes it at least 2
# Run it: ./faultline replay min/counter.yaml
# Nothing simpler that breaks the rule in the same way was found.
name: counter-flaw-n21-no-lock-minimal
duration: 2s
system: { protocol: counter, nodes: 1, config: { kind: single }, flaw: N21 }
operations:
  - { at: 1s, client: c1, increment: { counter: visits } }
  - { at: 1s, client: c2, increment: { counter: visits } }
checks: [counter/no-lost-increments]
found:
  check: counter/no-lost-increments
  version: 0.1.0+587f5d9
  witness: [n1 had visits = 1, "at rest visits is 1 at n1, and what clients did makes it at least 2"]

# What has to happen, in 8 steps; all other messages can be lost:
#    1    1000.0 ms  c1  asks: increment visits: asked to raise visits
#    2    1000.0 ms  c2  asks: increment visits: asked to raise visits
#    3    1001.0 ms  n1  CounterRequest from c1 arrives
#    4    1001.0 ms  n1  CounterRequest from c2 arrives
#    5    1001.5 ms  n1  has on its disk what it wrote before: had visits = 1
#    6    1002.0 ms  n1  has on its disk what it wrote before: had visits = 1
#    7    1002.5 ms  c1  CounterAnswer from n1 arrives: was told that it had raised visits to 1, raised visits to 1
#    8    1003.0 ms  c2  CounterAnswer from n1 arrives: was told that it had raised visits to 1, raised visits to 1
# It shows when the faults are over and the system has come to rest.
