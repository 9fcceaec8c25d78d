name: coordination
about: With nothing going wrong, clients make, read and watch entries, win elections and join groups, each in one session.
recorded: { version: 0.1.0+587f5d9, fingerprint: 442e71556900e4bf }
seed: 1
duration: 4s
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
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: tree
  clients: 5
  rate: 20/s
  work: { exponential: { mean: 10ms } }
  keys: { count: 4, distribution: uniform }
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
    watch: 10%
    watchChildren: 5%
  timeout: 1s
operations:
  - { at: 31.386612ms, client: c2, watch: { path: /k1 } }
  - { at: 42.403509ms, client: c1, getData: { path: /k2/a } }
  - { at: 99.975061ms, client: c4, members: { group: k1 } }
  - { at: 113.63824ms, client: c3, delete: { path: /k2/b } }
  - { at: 165.21628ms, client: c5, getData: { path: /k4/b } }
  - { at: 294.457503ms, client: c2, create: { path: /k3/b, data: c2-2 } }
  - { at: 315.387289ms, client: c4, elect: { election: k4, work: 11.017026ms } }
  - { at: 508.597163ms, client: c1, getData: { path: /k2/a } }
  - { at: 585.847228ms, client: c1, getData: { path: /k1/a } }
  - { at: 615.587618ms, client: c5, getData: { path: /k3/a } }
  - { at: 733.619133ms, client: c4, delete: { path: /k1/b } }
  - { at: 753.800974ms, client: c2, setData: { path: /k1/a, data: c2-3 } }
  - { at: 773.419408ms, client: c2, getData: { path: /k3 } }
  - { at: 874.234458ms, client: c4, setData: { path: /k4/a, data: c4-4 } }
  - { at: 882.72304ms, client: c2, leave: { group: k3 } }
  - { at: 935.646522ms, client: c2, join: { group: k2 } }
  - { at: 975.431372ms, client: c3, create: { path: /k2/a, data: c3-2 } }
  - { at: 1.150074243s, client: c1, watch: { path: /k2 } }
  - { at: 1.198660958s, client: c3, getData: { path: /k2 } }
  - { at: 1.238457247s, client: c1, members: { group: k2 } }
  - { at: 1.307997865s, client: c3, delete: { path: /k2/a } }
  - { at: 1.318336301s, client: c1, delete: { path: /k2/b } }
  - { at: 1.32832421s, client: c1, elect: { election: k2, work: 25.494564ms } }
  - { at: 1.471440448s, client: c5, create: { path: /k1/a, data: c5-3, ephemeral: true } }
  - { at: 1.49399275s, client: c2, delete: { path: /k2/a } }
  - { at: 1.534480519s, client: c5, leave: { group: k4 } }
  - { at: 1.555496629s, client: c4, getData: { path: /k2/b } }
  - { at: 1.55723153s, client: c1, members: { group: k3 } }
  - { at: 1.632686326s, client: c2, watchChildren: { path: /k4 } }
  - { at: 1.639547265s, client: c2, watch: { path: /k1 } }
  - { at: 1.643842659s, client: c3, delete: { path: /k1/b } }
  - { at: 1.918480665s, client: c4, delete: { path: /k3/b } }
  - { at: 2.021271162s, client: c5, watch: { path: /k3/a } }
  - { at: 2.044081703s, client: c5, getData: { path: /k3/a } }
  - { at: 2.053264809s, client: c5, getData: { path: /k1/a } }
  - { at: 2.08403476s, client: c4, setData: { path: /k1, data: c4-7 } }
  - { at: 2.092898499s, client: c1, create: { path: /k4/b, data: c1-9 } }
  - { at: 2.120696449s, client: c3, delete: { path: /k4/b } }
  - { at: 2.156460978s, client: c2, getData: { path: /k1/a } }
  - { at: 2.221823745s, client: c2, children: { path: /k2 } }
  - { at: 2.239570117s, client: c1, setData: { path: /k2/b, data: c1-10 } }
  - { at: 2.239612794s, client: c3, children: { path: /k1 } }
  - { at: 2.301242974s, client: c4, children: { path: /k2 } }
  - { at: 2.326792597s, client: c5, delete: { path: /k4/a } }
  - { at: 2.359509196s, client: c1, watch: { path: /k4/a } }
  - { at: 2.395974993s, client: c4, getData: { path: /k1/a } }
  - { at: 2.423546869s, client: c2, create: { path: /k2/b, data: c2-12 } }
  - { at: 2.454294342s, client: c5, delete: { path: /k3/b } }
  - { at: 2.45761191s, client: c2, watch: { path: /k1/a } }
  - { at: 2.498053178s, client: c5, watchChildren: { path: /k1 } }
  - { at: 2.500403333s, client: c4, setData: { path: /k2/b, data: c4-10 } }
  - { at: 2.586130691s, client: c1, setData: { path: /k1/a, data: c1-12 } }
  - { at: 2.622273583s, client: c4, setData: { path: /k4, data: c4-11 } }
  - { at: 2.650911499s, client: c2, join: { group: k1 } }
  - { at: 2.685841988s, client: c1, getData: { path: /k3 } }
  - { at: 2.745212137s, client: c1, getData: { path: /k3 } }
  - { at: 2.789394996s, client: c1, watch: { path: /k2 } }
  - { at: 2.827730498s, client: c4, children: { path: /k3 } }
  - { at: 2.930908595s, client: c4, getData: { path: /k2/b } }
  - { at: 3.012487903s, client: c5, elect: { election: k1, work: 1.303323ms } }
  - { at: 3.066930937s, client: c5, leave: { group: k1 } }
  - { at: 3.106475562s, client: c4, setData: { path: /k3/b, data: c4-14 } }
  - { at: 3.198868974s, client: c1, setData: { path: /k1/a, data: c1-16 } }
  - { at: 3.202565408s, client: c2, children: { path: /k2 } }
  - { at: 3.386949059s, client: c3, setData: { path: /k3, data: c3-8 } }
  - { at: 3.420564457s, client: c3, setData: { path: /k1/a, data: c3-9 } }
  - { at: 3.453548361s, client: c4, watch: { path: /k4 } }
  - { at: 3.515785057s, client: c3, create: { path: /k4/b, data: c3-10 } }
  - { at: 3.55409053s, client: c4, setData: { path: /k4, data: c4-16 } }
  - { at: 3.570696984s, client: c5, create: { path: /k1/b, data: c5-13, ephemeral: true } }
  - { at: 3.615105436s, client: c3, setData: { path: /k4, data: c3-11 } }
  - { at: 3.623678163s, client: c1, members: { group: k1 } }
  - { at: 3.623682532s, client: c4, leave: { group: k2 } }
  - { at: 3.680313464s, client: c5, setData: { path: /k4/a, data: c5-14 } }
  - { at: 3.718946005s, client: c1, setData: { path: /k1/a, data: c1-18 } }
  - { at: 3.731286571s, client: c2, getData: { path: /k2/a } }
  - { at: 3.764159507s, client: c4, getData: { path: /k3/b } }
  - { at: 3.767446131s, client: c4, getData: { path: /k2/b } }
  - { at: 3.776870987s, client: c1, watchChildren: { path: /k2 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [coordination]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
