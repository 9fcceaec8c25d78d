name: discovery
about: With nothing going wrong, each client asks the registry once in a time to live, and calls instances from its cache in between.
recorded: { version: 0.1.0+587f5d9, fingerprint: 8bc3d3dba39048a9 }
seed: 1
duration: 4s
system:
  protocol: discovery
  nodes: { servers: 3, instances: 3 }
  spares: 0
  config:
    log: raft
    electionTimeout: 300ms..600ms
    snapshotEvery: 100000
    lease: 1s
    heartbeat: 250ms
    clientRetry: 50ms
    clockError: 1%
    ttl: 1s
    watch: false
    checkEvery: 500ms
    callTimeout: 200ms
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: endpoints
  clients: 5
  rate: 20/s
  keys: { count: 16, distribution: uniform }
  mix: { call: 90%, resolve: 10% }
  timeout: 1s
measure: { from: 2s }
operations:
  - { at: 31.386612ms, client: c2, resolve: {} }
  - { at: 42.403509ms, client: c1, call: {} }
  - { at: 99.975061ms, client: c4, call: {} }
  - { at: 113.63824ms, client: c3, call: {} }
  - { at: 165.21628ms, client: c5, call: {} }
  - { at: 294.457503ms, client: c2, call: {} }
  - { at: 315.387289ms, client: c4, call: {} }
  - { at: 508.597163ms, client: c1, call: {} }
  - { at: 585.847228ms, client: c1, call: {} }
  - { at: 615.587618ms, client: c5, call: {} }
  - { at: 733.619133ms, client: c4, call: {} }
  - { at: 753.800974ms, client: c2, call: {} }
  - { at: 773.419408ms, client: c2, call: {} }
  - { at: 874.234458ms, client: c4, call: {} }
  - { at: 882.72304ms, client: c2, call: {} }
  - { at: 935.646522ms, client: c2, call: {} }
  - { at: 975.431372ms, client: c3, call: {} }
  - { at: 1.150074243s, client: c1, call: {} }
  - { at: 1.198660958s, client: c3, call: {} }
  - { at: 1.238457247s, client: c1, call: {} }
  - { at: 1.307997865s, client: c3, call: {} }
  - { at: 1.318336301s, client: c1, call: {} }
  - { at: 1.32832421s, client: c1, call: {} }
  - { at: 1.471440448s, client: c5, call: {} }
  - { at: 1.49399275s, client: c2, call: {} }
  - { at: 1.534480519s, client: c5, call: {} }
  - { at: 1.555496629s, client: c4, call: {} }
  - { at: 1.55723153s, client: c1, call: {} }
  - { at: 1.632686326s, client: c2, resolve: {} }
  - { at: 1.639547265s, client: c2, resolve: {} }
  - { at: 1.643842659s, client: c3, call: {} }
  - { at: 1.918480665s, client: c4, call: {} }
  - { at: 2.021271162s, client: c5, resolve: {} }
  - { at: 2.044081703s, client: c5, call: {} }
  - { at: 2.053264809s, client: c5, call: {} }
  - { at: 2.08403476s, client: c4, call: {} }
  - { at: 2.092898499s, client: c1, call: {} }
  - { at: 2.120696449s, client: c3, call: {} }
  - { at: 2.156460978s, client: c2, call: {} }
  - { at: 2.221823745s, client: c2, call: {} }
  - { at: 2.239570117s, client: c1, call: {} }
  - { at: 2.239612794s, client: c3, call: {} }
  - { at: 2.301242974s, client: c4, call: {} }
  - { at: 2.326792597s, client: c5, call: {} }
  - { at: 2.359509196s, client: c1, call: {} }
  - { at: 2.395974993s, client: c4, call: {} }
  - { at: 2.423546869s, client: c2, call: {} }
  - { at: 2.454294342s, client: c5, call: {} }
  - { at: 2.45761191s, client: c2, resolve: {} }
  - { at: 2.498053178s, client: c5, resolve: {} }
  - { at: 2.500403333s, client: c4, call: {} }
  - { at: 2.586130691s, client: c1, call: {} }
  - { at: 2.622273583s, client: c4, call: {} }
  - { at: 2.650911499s, client: c2, call: {} }
  - { at: 2.685841988s, client: c1, call: {} }
  - { at: 2.745212137s, client: c1, call: {} }
  - { at: 2.789394996s, client: c1, resolve: {} }
  - { at: 2.827730498s, client: c4, call: {} }
  - { at: 2.930908595s, client: c4, call: {} }
  - { at: 3.012487903s, client: c5, call: {} }
  - { at: 3.066930937s, client: c5, call: {} }
  - { at: 3.106475562s, client: c4, call: {} }
  - { at: 3.198868974s, client: c1, call: {} }
  - { at: 3.202565408s, client: c2, call: {} }
  - { at: 3.386949059s, client: c3, call: {} }
  - { at: 3.420564457s, client: c3, call: {} }
  - { at: 3.453548361s, client: c4, resolve: {} }
  - { at: 3.515785057s, client: c3, call: {} }
  - { at: 3.55409053s, client: c4, call: {} }
  - { at: 3.570696984s, client: c5, call: {} }
  - { at: 3.615105436s, client: c3, call: {} }
  - { at: 3.623678163s, client: c1, call: {} }
  - { at: 3.623682532s, client: c4, call: {} }
  - { at: 3.680313464s, client: c5, call: {} }
  - { at: 3.718946005s, client: c1, call: {} }
  - { at: 3.731286571s, client: c2, call: {} }
  - { at: 3.764159507s, client: c4, call: {} }
  - { at: 3.767446131s, client: c4, call: {} }
  - { at: 3.776870987s, client: c1, resolve: {} }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [discovery]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
