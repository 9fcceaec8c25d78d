name: raft
about: With nothing going wrong, one leader serves every operation at once.
recorded: { version: 0.1.0+587f5d9, fingerprint: d2064ed224f4fd69 }
seed: 1
duration: 4s
system:
  protocol: raft
  nodes: 5
  spares: 0
  config:
    electionTimeout: 150ms..300ms
    heartbeat: 50ms
    entriesPerAppend: 64
    clientRetry: 200ms
    preVote: false
    checkQuorum: false
    pipeline: 1
    snapshotEvery: 0
    snapshotChunk: 64
    sessions: 0
    reads: index
    clockError: 1%
    followerReads: false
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
  service: kv
  clients: 8
  rate: 20/s
  keys: { count: 16, distribution: uniform }
  mix: { append: 5%, cas: 10%, get: 60%, put: 25% }
  timeout: 1s
operations:
  - { at: 19.423578ms, client: c8, get: { key: k11 } }
  - { at: 50.21858ms, client: c2, put: { key: k4, value: c2-1 } }
  - { at: 65.025718ms, client: c7, get: { key: k5 } }
  - { at: 67.845615ms, client: c1, get: { key: k5 } }
  - { at: 159.960097ms, client: c4, get: { key: k1 } }
  - { at: 181.821184ms, client: c3, get: { key: k8 } }
  - { at: 227.499428ms, client: c8, get: { key: k9 } }
  - { at: 264.346048ms, client: c5, get: { key: k13 } }
  - { at: 471.132006ms, client: c2, cas: { key: k11, expected: none, value: c2-2 } }
  - { at: 504.228246ms, client: c7, put: { key: k15, value: c7-2 } }
  - { at: 504.619662ms, client: c4, get: { key: k16 } }
  - { at: 568.316596ms, client: c7, get: { key: k10 } }
  - { at: 747.251598ms, client: c6, get: { key: k2 } }
  - { at: 774.713695ms, client: c6, get: { key: k5 } }
  - { at: 813.755461ms, client: c1, get: { key: k7 } }
  - { at: 815.744821ms, client: c8, get: { key: k13 } }
  - { at: 875.422813ms, client: c7, get: { key: k12 } }
  - { at: 937.355565ms, client: c1, get: { key: k2 } }
  - { at: 965.316085ms, client: c7, put: { key: k13, value: c7-5 } }
  - { at: 984.94019ms, client: c5, get: { key: k11 } }
  - { at: 1.068203227s, client: c8, get: { key: k3 } }
  - { at: 1.173790613s, client: c4, get: { key: k2 } }
  - { at: 1.20608156s, client: c2, put: { key: k3, value: c2-3 } }
  - { at: 1.236800885s, client: c6, get: { key: k7 } }
  - { at: 1.237471055s, client: c2, get: { key: k9 } }
  - { at: 1.308804007s, client: c8, get: { key: k10 } }
  - { at: 1.398775134s, client: c4, get: { key: k16 } }
  - { at: 1.412356867s, client: c2, get: { key: k10 } }
  - { at: 1.473650231s, client: c7, cas: { key: k1, expected: none, value: c7-6 } }
  - { at: 1.497034438s, client: c2, get: { key: k5 } }
  - { at: 1.560690196s, client: c3, cas: { key: k5, expected: none, value: c3-2 } }
  - { at: 1.84011879s, client: c1, put: { key: k8, value: c1-4 } }
  - { at: 1.868966013s, client: c6, get: { key: k11 } }
  - { at: 1.875469735s, client: c7, cas: { key: k4, expected: none, value: c7-7 } }
  - { at: 1.904923721s, client: c6, get: { key: k1 } }
  - { at: 1.917857534s, client: c3, get: { key: k5 } }
  - { at: 1.932626929s, client: c8, get: { key: k11 } }
  - { at: 1.981531597s, client: c1, get: { key: k8 } }
  - { at: 2.092796585s, client: c3, get: { key: k5 } }
  - { at: 2.109338084s, client: c1, get: { key: k6 } }
  - { at: 2.109744659s, client: c6, put: { key: k13, value: c6-6 } }
  - { at: 2.125318739s, client: c1, get: { key: k7 } }
  - { at: 2.131509519s, client: c6, get: { key: k9 } }
  - { at: 2.148035856s, client: c8, get: { key: k1 } }
  - { at: 2.167140264s, client: c6, put: { key: k16, value: c6-8 } }
  - { at: 2.172682147s, client: c7, cas: { key: k14, expected: none, value: c7-8 } }
  - { at: 2.354304718s, client: c5, cas: { key: k2, expected: none, value: c5-3 } }
  - { at: 2.360578115s, client: c8, get: { key: k12 } }
  - { at: 2.375227466s, client: c6, get: { key: k10 } }
  - { at: 2.390388403s, client: c2, get: { key: k5 } }
  - { at: 2.410066461s, client: c7, get: { key: k10 } }
  - { at: 2.455168832s, client: c5, get: { key: k15 } }
  - { at: 2.488794608s, client: c4, get: { key: k5 } }
  - { at: 2.491570451s, client: c1, get: { key: k11 } }
  - { at: 2.612298125s, client: c2, put: { key: k16, value: c2-8 } }
  - { at: 2.623275628s, client: c2, put: { key: k1, value: c2-9 } }
  - { at: 2.630148256s, client: c3, get: { key: k2 } }
  - { at: 2.812892421s, client: c7, get: { key: k3 } }
  - { at: 2.833494713s, client: c7, put: { key: k10, value: c7-11 } }
  - { at: 2.859156482s, client: c7, get: { key: k7 } }
  - { at: 2.883236724s, client: c6, get: { key: k5 } }
  - { at: 3.029144651s, client: c8, put: { key: k4, value: c8-9 } }
  - { at: 3.069569066s, client: c4, get: { key: k10 } }
  - { at: 3.23403386s, client: c5, put: { key: k11, value: c5-5 } }
  - { at: 3.270530726s, client: c5, get: { key: k11 } }
  - { at: 3.285223695s, client: c5, get: { key: k4 } }
  - { at: 3.298178307s, client: c7, get: { key: k13 } }
  - { at: 3.334455618s, client: c4, get: { key: k4 } }
  - { at: 3.348637602s, client: c1, cas: { key: k14, expected: none, value: c1-9 } }
  - { at: 3.39311432s, client: c3, get: { key: k13 } }
  - { at: 3.450337569s, client: c2, get: { key: k2 } }
  - { at: 3.554917996s, client: c2, append: { key: k6, value: c2-11 } }
  - { at: 3.583312191s, client: c1, put: { key: k8, value: c1-10 } }
  - { at: 3.583380473s, client: c3, append: { key: k1, value: c3-7 } }
  - { at: 3.629425898s, client: c8, get: { key: k5 } }
  - { at: 3.68198876s, client: c4, append: { key: k6, value: c4-8 } }
  - { at: 3.716333657s, client: c7, cas: { key: k12, expected: none, value: c7-14 } }
  - { at: 3.722868157s, client: c5, get: { key: k16 } }
  - { at: 3.775214718s, client: c1, put: { key: k16, value: c1-11 } }
  - { at: 3.83355999s, client: c4, get: { key: k4 } }
  - { at: 3.877674994s, client: c2, cas: { key: k8, expected: none, value: c2-12 } }
  - { at: 3.926870949s, client: c5, get: { key: k12 } }
  - { at: 3.93217906s, client: c2, put: { key: k1, value: c2-13 } }
  - { at: 3.93312689s, client: c7, get: { key: k12 } }
  - { at: 3.982221644s, client: c6, get: { key: k12 } }
  - { at: 3.996885087s, client: c5, put: { key: k3, value: c5-10 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [raft]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
