name: three-phase-commit
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 69e1c725824459b2 }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: three-phase-commit
  nodes: 3
  spares: 0
  config:
    locks: wait-die
    timeout: 200ms
    heartbeat: 50ms
    failureTimeout: 250ms
    backOff: 5ms..30ms
    clientRetry: 500ms
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: txn
  clients: 2
  rate: 10/s
  keys: { count: 16, distribution: uniform }
  mix: { read: 40%, skew: 0%, update: 60% }
  timeout: 1s
operations:
  - { at: 25.10929ms, client: c2, update: { read: [k4], write: [k4, k13], value: c2-1 } }
  - { at: 33.922807ms, client: c1, update: { read: [k5], write: [k5, k14], value: c1-1 } }
  - { at: 235.566003ms, client: c2, read: { keys: [k11, k15] } }
  - { at: 406.87773ms, client: c1, update: { read: [k7], write: [k7, k4], value: c1-2 } }
  - { at: 468.677782ms, client: c1, read: { keys: [k2, k6] } }
  - { at: 603.04078ms, client: c2, update: { read: [k3], write: [k3, k14], value: c2-3 } }
  - { at: 618.735527ms, client: c2, update: { read: [k9], write: [k9, k5], value: c2-4 } }
  - { at: 706.178433ms, client: c2, update: { read: [k10], write: [k10, k1], value: c2-5 } }
  - { at: 748.517218ms, client: c2, update: { read: [k5], write: [k5, k14], value: c2-6 } }
  - { at: 920.059394ms, client: c1, update: { read: [k8], write: [k8, k3], value: c1-4 } }
  - { at: 990.765797ms, client: c1, update: { read: [k8], write: [k8, k13], value: c1-5 } }
  - { at: 1.05466904s, client: c1, read: { keys: [k6, k7] } }
  - { at: 1.062659367s, client: c1, read: { keys: [k7, k9] } }
  - { at: 1.1951942s, client: c2, read: { keys: [k5, k11] } }
  - { at: 1.245785223s, client: c1, update: { read: [k11], write: [k11, k9], value: c1-8 } }
  - { at: 1.306149061s, client: c2, update: { read: [k16], write: [k16, k8], value: c2-8 } }
  - { at: 1.311637812s, client: c2, update: { read: [k1], write: [k1, k2], value: c2-9 } }
  - { at: 1.674318798s, client: c1, read: { keys: [k14, k7] } }
  - { at: 1.725168782s, client: c2, update: { read: [k2], write: [k2, k3], value: c2-10 } }
  - { at: 1.777458995s, client: c2, read: { keys: [k6, k13] } }
  - { at: 1.791656092s, client: c1, update: { read: [k8], write: [k8, k14], value: c1-10 } }
  - { at: 1.887607355s, client: c1, update: { read: [k16], write: [k16, k10], value: c1-11 } }
  - { at: 1.938837494s, client: c2, read: { keys: [k8, k3] } }
  - { at: 1.966089527s, client: c2, update: { read: [k1], write: [k1, k10], value: c2-13 } }
  - { at: 2.068904551s, client: c1, update: { read: [k4], write: [k4, k8], value: c1-12 } }
  - { at: 2.120729198s, client: c2, update: { read: [k4], write: [k4, k10], value: c2-14 } }
  - { at: 2.148673588s, client: c1, update: { read: [k9], write: [k9, k10], value: c1-13 } }
  - { at: 2.196169707s, client: c1, update: { read: [k11], write: [k11, k1], value: c1-14 } }
  - { at: 2.231515994s, client: c1, update: { read: [k8], write: [k8, k7], value: c1-15 } }
  - { at: 2.559095177s, client: c1, update: { read: [k3], write: [k3, k10], value: c1-16 } }
  - { at: 2.562052325s, client: c2, read: { keys: [k6, k4] } }
  - { at: 2.898942528s, client: c1, update: { read: [k1], write: [k1, k16], value: c1-17 } }
  - { at: 2.975156801s, client: c1, update: { read: [k2], write: [k2, k6], value: c1-18 } }
  - { at: 2.985029255s, client: c2, update: { read: [k8], write: [k8, k2], value: c2-16 } }
  - { at: 3.021496787s, client: c1, update: { read: [k7], write: [k7, k11], value: c1-19 } }
  - { at: 3.2488786s, client: c2, read: { keys: [k4, k7] } }
  - { at: 3.594671889s, client: c1, update: { read: [k3], write: [k3, k4], value: c1-20 } }
  - { at: 3.732566487s, client: c1, read: { keys: [k7, k12] } }
  - { at: 3.81010825s, client: c2, read: { keys: [k11, k15] } }
  - { at: 3.858552368s, client: c1, update: { read: [k11], write: [k11, k12], value: c1-22 } }
  - { at: 4.174524877s, client: c2, update: { read: [k5], write: [k5, k10], value: c2-19 } }
  - { at: 4.22275635s, client: c1, update: { read: [k11], write: [k11, k4], value: c1-23 } }
  - { at: 4.334545383s, client: c1, read: { keys: [k6, k12] } }
  - { at: 4.497931261s, client: c2, update: { read: [k10], write: [k10, k2], value: c2-20 } }
  - { at: 4.572210869s, client: c1, read: { keys: [k1, k7] } }
  - { at: 4.614431695s, client: c1, read: { keys: [k13, k1] } }
  - { at: 4.661068821s, client: c1, update: { read: [k15], write: [k15, k14], value: c1-27 } }
  - { at: 4.714099225s, client: c1, update: { read: [k13], write: [k13, k4], value: c1-28 } }
  - { at: 4.738177121s, client: c1, read: { keys: [k4, k6] } }
  - { at: 4.953162674s, client: c1, read: { keys: [k16, k6] } }
  - { at: 4.957154472s, client: c1, update: { read: [k13], write: [k13, k15], value: c1-31 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [linearizable, three-phase-commit]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
