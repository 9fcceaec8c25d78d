name: saga
about: Orders are done step by step at four services. Each is completed, or refused with nothing left of it.
recorded: { version: 0.1.0+587f5d9, fingerprint: 8287bbab7d39b91c }
seed: 1
duration: 4s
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
    opening: 100
    isolation: [semantic-lock, commutative-update, re-read]
    patience: 1s
    retry: 50ms..400ms
    attempts: 3
    clientRetry: 1s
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
  service: orders
  clients: 10
  rate: 20/s
  keys: { count: 60, distribution: uniform }
  mix: { order: 98%, resume: 2% }
  timeout: 1s
operations:
  - { at: 22.432343ms, client: c10, order: { customer: k50, item: k13 } }
  - { at: 24.279472ms, client: c8, order: { customer: k39, item: k10 } }
  - { at: 62.773225ms, client: c2, order: { customer: k14, item: k45 } }
  - { at: 81.282148ms, client: c7, order: { customer: k19, item: k28 } }
  - { at: 84.807019ms, client: c1, order: { customer: k16, item: k2 } }
  - { at: 199.950122ms, client: c4, order: { customer: k1, item: k2 } }
  - { at: 217.556645ms, client: c9, order: { customer: k60, item: k54 } }
  - { at: 227.276481ms, client: c3, order: { customer: k28, item: k4 } }
  - { at: 284.374285ms, client: c8, order: { customer: k32, item: k40 } }
  - { at: 330.43256ms, client: c5, order: { customer: k47, item: k30 } }
  - { at: 341.614344ms, client: c9, order: { customer: k26, item: k25 } }
  - { at: 360.248249ms, client: c10, order: { customer: k26, item: k40 } }
  - { at: 588.915007ms, client: c2, order: { customer: k41, item: k55 } }
  - { at: 609.318224ms, client: c9, order: { customer: k33, item: k37 } }
  - { at: 630.285308ms, client: c7, order: { customer: k55, item: k51 } }
  - { at: 630.774578ms, client: c4, order: { customer: k59, item: k60 } }
  - { at: 710.395746ms, client: c7, order: { customer: k38, item: k48 } }
  - { at: 869.932619ms, client: c10, order: { customer: k47, item: k48 } }
  - { at: 876.100219ms, client: c9, order: { customer: k2, item: k39 } }
  - { at: 934.064498ms, client: c6, order: { customer: k5, item: k4 } }
  - { at: 968.392119ms, client: c6, order: { customer: k16, item: k38 } }
  - { at: 1.017194327s, client: c1, order: { customer: k24, item: k32 } }
  - { at: 1.019681026s, client: c8, order: { customer: k47, item: k3 } }
  - { at: 1.094278517s, client: c7, order: { customer: k42, item: k5 } }
  - { at: 1.103525666s, client: c9, order: { customer: k44, item: k9 } }
  - { at: 1.171694457s, client: c1, order: { customer: k6, item: k18 } }
  - { at: 1.206645107s, client: c7, order: { customer: k48, item: k20 } }
  - { at: 1.231175237s, client: c5, order: { customer: k40, item: k50 } }
  - { at: 1.335254034s, client: c8, order: { customer: k10, item: k21 } }
  - { at: 1.367481508s, client: c9, order: { customer: k41, item: k5 } }
  - { at: 1.467238267s, client: c4, order: { customer: k5, item: k18 } }
  - { at: 1.507601949s, client: c2, order: { customer: k9, item: k38 } }
  - { at: 1.546001107s, client: c6, order: { customer: k24, item: k6 } }
  - { at: 1.546838818s, client: c2, order: { customer: k33, item: k1 } }
  - { at: 1.636005009s, client: c8, order: { customer: k37, item: k14 } }
  - { at: 1.748468918s, client: c4, order: { customer: k60, item: k1 } }
  - { at: 1.765446083s, client: c2, order: { customer: k38, item: k21 } }
  - { at: 1.84206279s, client: c7, order: { customer: k1, item: k14 } }
  - { at: 1.871293047s, client: c2, order: { customer: k17, item: k50 } }
  - { at: 1.950862746s, client: c3, order: { customer: k19, item: k5 } }
  - { at: 2.104913688s, client: c10, order: { customer: k34, item: k47 } }
  - { at: 2.286485179s, client: c10, order: { customer: k24, item: k36 } }
  - { at: 2.300148488s, client: c1, order: { customer: k28, item: k31 } }
  - { at: 2.336207517s, client: c6, order: { customer: k40, item: k30 } }
  - { at: 2.344337171s, client: c7, order: { customer: k12, item: k13 } }
  - { at: 2.381154652s, client: c6, order: { customer: k3, item: k17 } }
  - { at: 2.397321918s, client: c3, order: { customer: k16, item: k31 } }
  - { at: 2.415783661s, client: c8, order: { customer: k39, item: k46 } }
  - { at: 2.476914497s, client: c1, order: { customer: k30, item: k5 } }
  - { at: 2.615995732s, client: c3, order: { customer: k18, item: k47 } }
  - { at: 2.636672605s, client: c1, order: { customer: k21, item: k42 } }
  - { at: 2.637180824s, client: c6, order: { customer: k46, item: k6 } }
  - { at: 2.656648424s, client: c1, order: { customer: k27, item: k17 } }
  - { at: 2.6643869s, client: c6, order: { customer: k31, item: k30 } }
  - { at: 2.68504482s, client: c8, order: { customer: k4, item: k41 } }
  - { at: 2.708925332s, client: c6, order: { customer: k59, item: k58 } }
  - { at: 2.715852686s, client: c7, order: { customer: k52, item: k34 } }
  - { at: 2.942880897s, client: c5, order: { customer: k6, item: k32 } }
  - { at: 2.950722644s, client: c8, order: { customer: k43, item: k13 } }
  - { at: 2.969034334s, client: c6, order: { customer: k37, item: k11 } }
  - { at: 2.987985503s, client: c2, order: { customer: k16, item: k39 } }
  - { at: 3.012583079s, client: c7, order: { customer: k36, item: k13 } }
  - { at: 3.06896104s, client: c5, order: { customer: k54, item: k2 } }
  - { at: 3.107053485s, client: c9, order: { customer: k16, item: k11 } }
  - { at: 3.110993261s, client: c4, order: { customer: k18, item: k36 } }
  - { at: 3.114463064s, client: c1, order: { customer: k39, item: k9 } }
  - { at: 3.265372656s, client: c2, order: { customer: k58, item: k48 } }
  - { at: 3.279094535s, client: c2, order: { customer: k1, item: k5 } }
  - { at: 3.287685321s, client: c3, order: { customer: k6, item: k18 } }
  - { at: 3.516115529s, client: c7, order: { customer: k8, item: k31 } }
  - { at: 3.541868394s, client: c7, order: { customer: k37, item: k33 } }
  - { at: 3.573945605s, client: c7, order: { customer: k26, item: k58 } }
  - { at: 3.604045906s, client: c6, order: { customer: k17, item: k60 } }
  - { at: 3.786430814s, client: c8, order: { customer: k14, item: k27 } }
  - { at: 3.836961333s, client: c4, order: { customer: k35, item: k52 } }
  - { at: 3.84183123s, client: c10, order: { customer: k60, item: k59 } }
  - { at: 3.853190994s, client: c10, order: { customer: k47, item: k31 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [saga]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
