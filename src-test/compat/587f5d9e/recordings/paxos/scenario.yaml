name: paxos
about: With nothing going wrong, every key is decided in two phases, and all servers learn it.
recorded: { version: 0.1.0+587f5d9, fingerprint: 100df2341fc74c12 }
seed: 1
duration: 4s
system:
  protocol: paxos
  nodes: 5
  spares: 0
  config:
    quorum: majority
    learning: from-proposer
    thrifty: false
    patience: 100ms
    backOff: 5ms..55ms
    clientRetry: 200ms
network:
  latency: { lognormal: { median: 1ms, p99: 4ms } }
  loss: 0%
  duplicate: 0%
  corrupt: 0%
  fifo: false
  checksums: true
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: decision
  clients: 8
  rate: 20/s
  keys: { count: 1000, distribution: uniform }
  mix: { propose: 100% }
  timeout: 1s
operations:
  - { at: 19.423578ms, client: c8, propose: { key: k649, value: c8-1 } }
  - { at: 50.21858ms, client: c2, propose: { key: k225, value: c2-1 } }
  - { at: 65.025718ms, client: c7, propose: { key: k307, value: c7-1 } }
  - { at: 67.845615ms, client: c1, propose: { key: k259, value: c1-1 } }
  - { at: 159.960097ms, client: c4, propose: { key: k6, value: c4-1 } }
  - { at: 181.821184ms, client: c3, propose: { key: k459, value: c3-1 } }
  - { at: 227.499428ms, client: c8, propose: { key: k532, value: c8-2 } }
  - { at: 264.346048ms, client: c5, propose: { key: k780, value: c5-1 } }
  - { at: 471.132006ms, client: c2, propose: { key: k673, value: c2-2 } }
  - { at: 504.228246ms, client: c7, propose: { key: k911, value: c7-2 } }
  - { at: 504.619662ms, client: c4, propose: { key: k976, value: c4-2 } }
  - { at: 568.316596ms, client: c7, propose: { key: k623, value: c7-3 } }
  - { at: 747.251598ms, client: c6, propose: { key: k68, value: c6-1 } }
  - { at: 774.713695ms, client: c6, propose: { key: k253, value: c6-2 } }
  - { at: 813.755461ms, client: c1, propose: { key: k388, value: c1-2 } }
  - { at: 815.744821ms, client: c8, propose: { key: k778, value: c8-3 } }
  - { at: 875.422813ms, client: c7, propose: { key: k689, value: c7-4 } }
  - { at: 937.355565ms, client: c1, propose: { key: k90, value: c1-3 } }
  - { at: 965.316085ms, client: c7, propose: { key: k786, value: c7-5 } }
  - { at: 984.94019ms, client: c5, propose: { key: k657, value: c5-2 } }
  - { at: 1.068203227s, client: c8, propose: { key: k152, value: c8-4 } }
  - { at: 1.173790613s, client: c4, propose: { key: k69, value: c4-3 } }
  - { at: 1.20608156s, client: c2, propose: { key: k147, value: c2-3 } }
  - { at: 1.236800885s, client: c6, propose: { key: k396, value: c6-3 } }
  - { at: 1.237471055s, client: c2, propose: { key: k544, value: c2-4 } }
  - { at: 1.308804007s, client: c8, propose: { key: k609, value: c8-5 } }
  - { at: 1.398775134s, client: c4, propose: { key: k991, value: c4-4 } }
  - { at: 1.412356867s, client: c2, propose: { key: k625, value: c2-5 } }
  - { at: 1.473650231s, client: c7, propose: { key: k9, value: c7-6 } }
  - { at: 1.497034438s, client: c2, propose: { key: k280, value: c2-6 } }
  - { at: 1.560690196s, client: c3, propose: { key: k301, value: c3-2 } }
  - { at: 1.84011879s, client: c1, propose: { key: k453, value: c1-4 } }
  - { at: 1.868966013s, client: c6, propose: { key: k651, value: c6-4 } }
  - { at: 1.875469735s, client: c7, propose: { key: k200, value: c7-7 } }
  - { at: 1.904923721s, client: c6, propose: { key: k41, value: c6-5 } }
  - { at: 1.917857534s, client: c3, propose: { key: k252, value: c3-3 } }
  - { at: 1.932626929s, client: c8, propose: { key: k644, value: c8-6 } }
  - { at: 1.981531597s, client: c1, propose: { key: k493, value: c1-5 } }
  - { at: 2.092796585s, client: c3, propose: { key: k299, value: c3-4 } }
  - { at: 2.109338084s, client: c1, propose: { key: k334, value: c1-6 } }
  - { at: 2.109744659s, client: c6, propose: { key: k751, value: c6-6 } }
  - { at: 2.125318739s, client: c1, propose: { key: k437, value: c1-7 } }
  - { at: 2.131509519s, client: c6, propose: { key: k505, value: c6-7 } }
  - { at: 2.148035856s, client: c8, propose: { key: k61, value: c8-7 } }
  - { at: 2.167140264s, client: c6, propose: { key: k982, value: c6-8 } }
  - { at: 2.172682147s, client: c7, propose: { key: k863, value: c7-8 } }
  - { at: 2.354304718s, client: c5, propose: { key: k89, value: c5-3 } }
  - { at: 2.360578115s, client: c8, propose: { key: k706, value: c8-8 } }
  - { at: 2.375227466s, client: c6, propose: { key: k606, value: c6-9 } }
  - { at: 2.390388403s, client: c2, propose: { key: k264, value: c2-7 } }
  - { at: 2.410066461s, client: c7, propose: { key: k596, value: c7-9 } }
  - { at: 2.455168832s, client: c5, propose: { key: k886, value: c5-4 } }
  - { at: 2.488794608s, client: c4, propose: { key: k295, value: c4-5 } }
  - { at: 2.491570451s, client: c1, propose: { key: k640, value: c1-8 } }
  - { at: 2.612298125s, client: c2, propose: { key: k962, value: c2-8 } }
  - { at: 2.623275628s, client: c2, propose: { key: k15, value: c2-9 } }
  - { at: 2.630148256s, client: c3, propose: { key: k84, value: c3-5 } }
  - { at: 2.812892421s, client: c7, propose: { key: k133, value: c7-10 } }
  - { at: 2.833494713s, client: c7, propose: { key: k615, value: c7-11 } }
  - { at: 2.859156482s, client: c7, propose: { key: k428, value: c7-12 } }
  - { at: 2.883236724s, client: c6, propose: { key: k279, value: c6-10 } }
  - { at: 3.029144651s, client: c8, propose: { key: k226, value: c8-9 } }
  - { at: 3.069569066s, client: c4, propose: { key: k578, value: c4-6 } }
  - { at: 3.23403386s, client: c5, propose: { key: k679, value: c5-5 } }
  - { at: 3.270530726s, client: c5, propose: { key: k626, value: c5-6 } }
  - { at: 3.285223695s, client: c5, propose: { key: k230, value: c5-7 } }
  - { at: 3.298178307s, client: c7, propose: { key: k763, value: c7-13 } }
  - { at: 3.334455618s, client: c4, propose: { key: k245, value: c4-7 } }
  - { at: 3.348637602s, client: c1, propose: { key: k860, value: c1-9 } }
  - { at: 3.39311432s, client: c3, propose: { key: k791, value: c3-6 } }
  - { at: 3.450337569s, client: c2, propose: { key: k80, value: c2-10 } }
  - { at: 3.554917996s, client: c2, propose: { key: k320, value: c2-11 } }
  - { at: 3.583312191s, client: c1, propose: { key: k462, value: c1-10 } }
  - { at: 3.583380473s, client: c3, propose: { key: k53, value: c3-7 } }
  - { at: 3.629425898s, client: c8, propose: { key: k298, value: c8-10 } }
  - { at: 3.68198876s, client: c4, propose: { key: k348, value: c4-8 } }
  - { at: 3.716333657s, client: c7, propose: { key: k705, value: c7-14 } }
  - { at: 3.722868157s, client: c5, propose: { key: k948, value: c5-8 } }
  - { at: 3.775214718s, client: c1, propose: { key: k949, value: c1-11 } }
  - { at: 3.83355999s, client: c4, propose: { key: k215, value: c4-9 } }
  - { at: 3.877674994s, client: c2, propose: { key: k449, value: c2-12 } }
  - { at: 3.926870949s, client: c5, propose: { key: k722, value: c5-9 } }
  - { at: 3.93217906s, client: c2, propose: { key: k44, value: c2-13 } }
  - { at: 3.93312689s, client: c7, propose: { key: k740, value: c7-15 } }
  - { at: 3.982221644s, client: c6, propose: { key: k694, value: c6-11 } }
  - { at: 3.996885087s, client: c5, propose: { key: k127, value: c5-10 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [paxos]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
