name: controller
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: c6c8182bafc99522 }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: controller
  nodes: { servers: 3, controllers: 2, workers: 3 }
  spares: 0
  config:
    log: raft
    electionTimeout: 300ms..600ms
    snapshotEvery: 100000
    lease: 1s
    heartbeat: 250ms
    clientRetry: 50ms
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: fleet
  clients: 2
  rate: 5/s
  keys: { count: 16, distribution: uniform }
  mix: { deploy: 100% }
  timeout: 1s
operations:
  - { at: 50.21858ms, client: c2, deploy: { release: c2-1 } }
  - { at: 67.845615ms, client: c1, deploy: { release: c1-1 } }
  - { at: 471.132006ms, client: c2, deploy: { release: c2-2 } }
  - { at: 813.755461ms, client: c1, deploy: { release: c1-2 } }
  - { at: 937.355565ms, client: c1, deploy: { release: c1-3 } }
  - { at: 1.20608156s, client: c2, deploy: { release: c2-3 } }
  - { at: 1.237471055s, client: c2, deploy: { release: c2-4 } }
  - { at: 1.412356867s, client: c2, deploy: { release: c2-5 } }
  - { at: 1.497034438s, client: c2, deploy: { release: c2-6 } }
  - { at: 1.84011879s, client: c1, deploy: { release: c1-4 } }
  - { at: 1.981531597s, client: c1, deploy: { release: c1-5 } }
  - { at: 2.109338084s, client: c1, deploy: { release: c1-6 } }
  - { at: 2.125318739s, client: c1, deploy: { release: c1-7 } }
  - { at: 2.390388403s, client: c2, deploy: { release: c2-7 } }
  - { at: 2.491570451s, client: c1, deploy: { release: c1-8 } }
  - { at: 2.612298125s, client: c2, deploy: { release: c2-8 } }
  - { at: 2.623275628s, client: c2, deploy: { release: c2-9 } }
  - { at: 3.348637602s, client: c1, deploy: { release: c1-9 } }
  - { at: 3.450337569s, client: c2, deploy: { release: c2-10 } }
  - { at: 3.554917996s, client: c2, deploy: { release: c2-11 } }
  - { at: 3.583312191s, client: c1, deploy: { release: c1-10 } }
  - { at: 3.775214718s, client: c1, deploy: { release: c1-11 } }
  - { at: 3.877674994s, client: c2, deploy: { release: c2-12 } }
  - { at: 3.93217906s, client: c2, deploy: { release: c2-13 } }
  - { at: 4.13780911s, client: c1, deploy: { release: c1-12 } }
  - { at: 4.241458403s, client: c2, deploy: { release: c2-14 } }
  - { at: 4.297347185s, client: c1, deploy: { release: c1-13 } }
  - { at: 4.392339424s, client: c1, deploy: { release: c1-14 } }
  - { at: 4.463031998s, client: c1, deploy: { release: c1-15 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [controller]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
