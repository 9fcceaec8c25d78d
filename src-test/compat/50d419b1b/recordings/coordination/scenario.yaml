name: coordination
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 5107ea4c91e667ae }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: coordination
  nodes: 3
  spares: 0
  config:
    log: raft
    electionTimeout: 300ms..600ms
    snapshotEvery: 100000
    lease: 1s
    heartbeat: 250ms
    clientRetry: 50ms
    clockError: 1%
    entries: 0
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: tree
  clients: 2
  rate: 10/s
  work: { exponential: { mean: 10ms } }
  keys: { count: 16, distribution: uniform }
  mix:
    await: 0%
    children: 5%
    create: 10%
    delete: 10%
    elect: 6%
    getData: 30%
    join: 3%
    leave: 3%
    members: 3%
    setData: 15%
    setDataIf: 0%
    watch: 10%
    watchChildren: 5%
  timeout: 1s
operations:
  - { at: 25.10929ms, client: c2, watch: { path: /k4 } }
  - { at: 33.922807ms, client: c1, getData: { path: /k5/a } }
  - { at: 235.566003ms, client: c2, create: { path: /k11/b, data: c2-2 } }
  - { at: 406.87773ms, client: c1, getData: { path: /k7/a } }
  - { at: 468.677782ms, client: c1, getData: { path: /k2/a } }
  - { at: 603.04078ms, client: c2, setData: { path: /k3/a, data: c2-3 } }
  - { at: 618.735527ms, client: c2, getData: { path: /k9 } }
  - { at: 706.178433ms, client: c2, leave: { group: k10 } }
  - { at: 748.517218ms, client: c2, join: { group: k5 } }
  - { at: 920.059394ms, client: c1, watch: { path: /k8 } }
  - { at: 990.765797ms, client: c1, members: { group: k8 } }
  - { at: 1.05466904s, client: c1, delete: { path: /k6/b } }
  - { at: 1.062659367s, client: c1, elect: { election: k7, work: 25.494564ms } }
  - { at: 1.1951942s, client: c2, delete: { path: /k5/a } }
  - { at: 1.245785223s, client: c1, members: { group: k11 } }
  - { at: 1.306149061s, client: c2, watchChildren: { path: /k16 } }
  - { at: 1.311637812s, client: c2, watch: { path: /k1 } }
  - { at: 1.674318798s, client: c1, create: { path: /k14/b, data: c1-9 } }
  - { at: 1.725168782s, client: c2, getData: { path: /k2/a } }
  - { at: 1.777458995s, client: c2, children: { path: /k6 } }
  - { at: 1.791656092s, client: c1, setData: { path: /k8/b, data: c1-10 } }
  - { at: 1.887607355s, client: c1, watch: { path: /k16/a } }
  - { at: 1.938837494s, client: c2, create: { path: /k8/b, data: c2-12 } }
  - { at: 1.966089527s, client: c2, watch: { path: /k1/a } }
  - { at: 2.068904551s, client: c1, setData: { path: /k4/a, data: c1-12 } }
  - { at: 2.120729198s, client: c2, join: { group: k4 } }
  - { at: 2.148673588s, client: c1, getData: { path: /k9 } }
  - { at: 2.196169707s, client: c1, getData: { path: /k11 } }
  - { at: 2.231515994s, client: c1, watch: { path: /k8 } }
  - { at: 2.559095177s, client: c1, setData: { path: /k3/a, data: c1-16 } }
  - { at: 2.562052325s, client: c2, children: { path: /k6 } }
  - { at: 2.898942528s, client: c1, members: { group: k1 } }
  - { at: 2.975156801s, client: c1, setData: { path: /k2/a, data: c1-18 } }
  - { at: 2.985029255s, client: c2, getData: { path: /k8/a } }
  - { at: 3.021496787s, client: c1, watchChildren: { path: /k7 } }
  - { at: 3.2488786s, client: c2, elect: { election: k4, work: 2.394291ms } }
  - { at: 3.594671889s, client: c1, getData: { path: /k3/b } }
  - { at: 3.732566487s, client: c1, elect: { election: k7, work: 4.375406ms } }
  - { at: 3.81010825s, client: c2, create: { path: /queue/item, data: c2-18, sequential: true } }
  - { at: 3.858552368s, client: c1, watchChildren: { path: /k11 } }
  - { at: 4.174524877s, client: c2, watch: { path: /k5/b } }
  - { at: 4.22275635s, client: c1, setData: { path: /k11/b, data: c1-23 } }
  - { at: 4.334545383s, client: c1, elect: { election: k6, work: 673.221us } }
  - { at: 4.497931261s, client: c2, setData: { path: /k10/a, data: c2-20 } }
  - { at: 4.572210869s, client: c1, children: { path: /k1 } }
  - { at: 4.614431695s, client: c1, getData: { path: /k13 } }
  - { at: 4.661068821s, client: c1, setData: { path: /k15/b, data: c1-27 } }
  - { at: 4.714099225s, client: c1, setData: { path: /k13/b, data: c1-28 } }
  - { at: 4.738177121s, client: c1, create: { path: /k4/a, data: c1-29, ephemeral: true } }
  - { at: 4.953162674s, client: c1, delete: { path: /k16/b } }
  - { at: 4.957154472s, client: c1, setData: { path: /k13, data: c1-31 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [linearizable, coordination]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
