name: saga
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 190fcccce15b8ff3 }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: saga
  nodes: 5
  spares: 0
  config:
    services: [orders, payment, stock, shipping]
    steps:
      - { do: open, undo: cancel, at: orders }
      - { do: charge, undo: refund, at: payment, take: 2 money, of: customer }
      - { do: reserve, undo: release, at: stock, take: 1 piece, of: item }
      - { do: ship, at: shipping, pivot: true }
      - { do: close, at: orders }
    initialBalance: 100
    isolation: [semantic-lock, commutative-update, re-read]
    timeout: 1s
    retry: 50ms..400ms
    attempts: 3
    clientRetry: 1s
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: orders
  clients: 2
  rate: 10/s
  keys: { count: 16, distribution: uniform }
  mix: { order: 100%, resume: 0% }
  timeout: 1s
operations:
  - { at: 25.10929ms, client: c2, order: { customer: k4, item: k13 } }
  - { at: 33.922807ms, client: c1, order: { customer: k5, item: k14 } }
  - { at: 235.566003ms, client: c2, order: { customer: k11, item: k15 } }
  - { at: 406.87773ms, client: c1, order: { customer: k7, item: k4 } }
  - { at: 468.677782ms, client: c1, order: { customer: k2, item: k6 } }
  - { at: 603.04078ms, client: c2, order: { customer: k3, item: k14 } }
  - { at: 618.735527ms, client: c2, order: { customer: k9, item: k5 } }
  - { at: 706.178433ms, client: c2, order: { customer: k10, item: k1 } }
  - { at: 748.517218ms, client: c2, order: { customer: k5, item: k14 } }
  - { at: 920.059394ms, client: c1, order: { customer: k8, item: k3 } }
  - { at: 990.765797ms, client: c1, order: { customer: k8, item: k13 } }
  - { at: 1.05466904s, client: c1, order: { customer: k6, item: k7 } }
  - { at: 1.062659367s, client: c1, order: { customer: k7, item: k9 } }
  - { at: 1.1951942s, client: c2, order: { customer: k5, item: k11 } }
  - { at: 1.245785223s, client: c1, order: { customer: k11, item: k9 } }
  - { at: 1.306149061s, client: c2, order: { customer: k16, item: k8 } }
  - { at: 1.311637812s, client: c2, order: { customer: k1, item: k2 } }
  - { at: 1.674318798s, client: c1, order: { customer: k14, item: k7 } }
  - { at: 1.725168782s, client: c2, order: { customer: k2, item: k3 } }
  - { at: 1.777458995s, client: c2, order: { customer: k6, item: k13 } }
  - { at: 1.791656092s, client: c1, order: { customer: k8, item: k14 } }
  - { at: 1.887607355s, client: c1, order: { customer: k16, item: k10 } }
  - { at: 1.938837494s, client: c2, order: { customer: k8, item: k3 } }
  - { at: 1.966089527s, client: c2, order: { customer: k1, item: k10 } }
  - { at: 2.068904551s, client: c1, order: { customer: k4, item: k8 } }
  - { at: 2.120729198s, client: c2, order: { customer: k4, item: k10 } }
  - { at: 2.148673588s, client: c1, order: { customer: k9, item: k10 } }
  - { at: 2.196169707s, client: c1, order: { customer: k11, item: k1 } }
  - { at: 2.231515994s, client: c1, order: { customer: k8, item: k7 } }
  - { at: 2.559095177s, client: c1, order: { customer: k3, item: k10 } }
  - { at: 2.562052325s, client: c2, order: { customer: k6, item: k4 } }
  - { at: 2.898942528s, client: c1, order: { customer: k1, item: k16 } }
  - { at: 2.975156801s, client: c1, order: { customer: k2, item: k6 } }
  - { at: 2.985029255s, client: c2, order: { customer: k8, item: k2 } }
  - { at: 3.021496787s, client: c1, order: { customer: k7, item: k11 } }
  - { at: 3.2488786s, client: c2, order: { customer: k4, item: k7 } }
  - { at: 3.594671889s, client: c1, order: { customer: k3, item: k4 } }
  - { at: 3.732566487s, client: c1, order: { customer: k7, item: k12 } }
  - { at: 3.81010825s, client: c2, order: { customer: k11, item: k15 } }
  - { at: 3.858552368s, client: c1, order: { customer: k11, item: k12 } }
  - { at: 4.174524877s, client: c2, order: { customer: k5, item: k10 } }
  - { at: 4.22275635s, client: c1, order: { customer: k11, item: k4 } }
  - { at: 4.334545383s, client: c1, order: { customer: k6, item: k12 } }
  - { at: 4.497931261s, client: c2, order: { customer: k10, item: k2 } }
  - { at: 4.572210869s, client: c1, order: { customer: k1, item: k7 } }
  - { at: 4.614431695s, client: c1, order: { customer: k13, item: k1 } }
  - { at: 4.661068821s, client: c1, order: { customer: k15, item: k14 } }
  - { at: 4.714099225s, client: c1, order: { customer: k13, item: k4 } }
  - { at: 4.738177121s, client: c1, order: { customer: k4, item: k6 } }
  - { at: 4.953162674s, client: c1, order: { customer: k16, item: k6 } }
  - { at: 4.957154472s, client: c1, order: { customer: k13, item: k15 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [saga]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
