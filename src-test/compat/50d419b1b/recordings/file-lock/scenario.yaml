name: file-lock
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: "59799486599e0380" }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: file-lock
  nodes: { servers: 1, resources: 1 }
  spares: 0
  config: { lease: 1s, backOff: 10ms..50ms, clientRetry: 200ms }
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: locks
  clients: 2
  rate: 10/s
  work: { exponential: { mean: 10ms } }
  keys: { count: 16, distribution: uniform }
  mix: { hold: 100% }
  timeout: 1s
operations:
  - { at: 25.10929ms, client: c2, hold: { lock: k4, work: 7.504218ms } }
  - { at: 33.922807ms, client: c1, hold: { lock: k5, work: 4.134851ms } }
  - { at: 235.566003ms, client: c2, hold: { lock: k11, work: 8.38256ms } }
  - { at: 406.87773ms, client: c1, hold: { lock: k7, work: 11.955658ms } }
  - { at: 468.677782ms, client: c1, hold: { lock: k2, work: 8.414675ms } }
  - { at: 603.04078ms, client: c2, hold: { lock: k3, work: 2.842174ms } }
  - { at: 618.735527ms, client: c2, hold: { lock: k9, work: 13.696679ms } }
  - { at: 706.178433ms, client: c2, hold: { lock: k10, work: 4.372316ms } }
  - { at: 748.517218ms, client: c2, hold: { lock: k5, work: 9.023122ms } }
  - { at: 920.059394ms, client: c1, hold: { lock: k8, work: 14.170462ms } }
  - { at: 990.765797ms, client: c1, hold: { lock: k8, work: 6.58515ms } }
  - { at: 1.05466904s, client: c1, hold: { lock: k6, work: 23.421911ms } }
  - { at: 1.062659367s, client: c1, hold: { lock: k7, work: 25.494564ms } }
  - { at: 1.1951942s, client: c2, hold: { lock: k5, work: 2.209597ms } }
  - { at: 1.245785223s, client: c1, hold: { lock: k11, work: 285.404us } }
  - { at: 1.306149061s, client: c2, hold: { lock: k16, work: 5.551539ms } }
  - { at: 1.311637812s, client: c2, hold: { lock: k1, work: 41.806128ms } }
  - { at: 1.674318798s, client: c1, hold: { lock: k14, work: 1.156975ms } }
  - { at: 1.725168782s, client: c2, hold: { lock: k2, work: 15.004306ms } }
  - { at: 1.777458995s, client: c2, hold: { lock: k6, work: 4.651291ms } }
  - { at: 1.791656092s, client: c1, hold: { lock: k8, work: 4.132156ms } }
  - { at: 1.887607355s, client: c1, hold: { lock: k16, work: 28.426203ms } }
  - { at: 1.938837494s, client: c2, hold: { lock: k8, work: 6.781566ms } }
  - { at: 1.966089527s, client: c2, hold: { lock: k1, work: 26.087933ms } }
  - { at: 2.068904551s, client: c1, hold: { lock: k4, work: 44.784856ms } }
  - { at: 2.120729198s, client: c2, hold: { lock: k4, work: 27.240659ms } }
  - { at: 2.148673588s, client: c1, hold: { lock: k9, work: 921.74us } }
  - { at: 2.196169707s, client: c1, hold: { lock: k11, work: 3.717068ms } }
  - { at: 2.231515994s, client: c1, hold: { lock: k8, work: 873.019us } }
  - { at: 2.559095177s, client: c1, hold: { lock: k3, work: 12.753685ms } }
  - { at: 2.562052325s, client: c2, hold: { lock: k6, work: 11.225363ms } }
  - { at: 2.898942528s, client: c1, hold: { lock: k1, work: 10.989785ms } }
  - { at: 2.975156801s, client: c1, hold: { lock: k2, work: 227.231us } }
  - { at: 2.985029255s, client: c2, hold: { lock: k8, work: 875.53us } }
  - { at: 3.021496787s, client: c1, hold: { lock: k7, work: 8.899053ms } }
  - { at: 3.2488786s, client: c2, hold: { lock: k4, work: 2.394291ms } }
  - { at: 3.594671889s, client: c1, hold: { lock: k3, work: 20.265693ms } }
  - { at: 3.732566487s, client: c1, hold: { lock: k7, work: 4.375406ms } }
  - { at: 3.81010825s, client: c2, hold: { lock: k11, work: 5.160224ms } }
  - { at: 3.858552368s, client: c1, hold: { lock: k11, work: 655.78us } }
  - { at: 4.174524877s, client: c2, hold: { lock: k5, work: 5.359707ms } }
  - { at: 4.22275635s, client: c1, hold: { lock: k11, work: 7.923587ms } }
  - { at: 4.334545383s, client: c1, hold: { lock: k6, work: 673.221us } }
  - { at: 4.497931261s, client: c2, hold: { lock: k10, work: 15.807668ms } }
  - { at: 4.572210869s, client: c1, hold: { lock: k1, work: 5.536785ms } }
  - { at: 4.614431695s, client: c1, hold: { lock: k13, work: 22.291494ms } }
  - { at: 4.661068821s, client: c1, hold: { lock: k15, work: 438.872us } }
  - { at: 4.714099225s, client: c1, hold: { lock: k13, work: 253.852us } }
  - { at: 4.738177121s, client: c1, hold: { lock: k4, work: 7.198921ms } }
  - { at: 4.953162674s, client: c1, hold: { lock: k16, work: 12.375734ms } }
  - { at: 4.957154472s, client: c1, hold: { lock: k13, work: 16.80505ms } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n1 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n1, factor: 5x, by: 0s } }
checks: [file-lock]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
