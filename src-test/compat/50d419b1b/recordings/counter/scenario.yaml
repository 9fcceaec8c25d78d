name: counter
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 5460973732abd9a8 }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: counter
  nodes: 3
  spares: 0
  config:
    kind: replicated
    log: raft
    electionTimeout: 150ms..300ms
    snapshotEvery: 1000
    round: 100ms
    fanOut: 1
    detector: swim
    phi: { threshold: 8.0, window: 100, minDeviation: 20ms, acceptablePause: 0s }
    clientRetry: 200ms
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: counters
  clients: 2
  rate: 10/s
  keys: { count: 16, distribution: uniform }
  mix: { count: 40%, decrement: 0%, increment: 60% }
  timeout: 1s
operations:
  - { at: 25.10929ms, client: c2, increment: { counter: k4 } }
  - { at: 33.922807ms, client: c1, increment: { counter: k5 } }
  - { at: 235.566003ms, client: c2, count: { counter: k11 } }
  - { at: 406.87773ms, client: c1, increment: { counter: k7 } }
  - { at: 468.677782ms, client: c1, count: { counter: k2 } }
  - { at: 603.04078ms, client: c2, increment: { counter: k3 } }
  - { at: 618.735527ms, client: c2, increment: { counter: k9 } }
  - { at: 706.178433ms, client: c2, increment: { counter: k10 } }
  - { at: 748.517218ms, client: c2, increment: { counter: k5 } }
  - { at: 920.059394ms, client: c1, increment: { counter: k8 } }
  - { at: 990.765797ms, client: c1, increment: { counter: k8 } }
  - { at: 1.05466904s, client: c1, count: { counter: k6 } }
  - { at: 1.062659367s, client: c1, count: { counter: k7 } }
  - { at: 1.1951942s, client: c2, count: { counter: k5 } }
  - { at: 1.245785223s, client: c1, increment: { counter: k11 } }
  - { at: 1.306149061s, client: c2, increment: { counter: k16 } }
  - { at: 1.311637812s, client: c2, increment: { counter: k1 } }
  - { at: 1.674318798s, client: c1, count: { counter: k14 } }
  - { at: 1.725168782s, client: c2, increment: { counter: k2 } }
  - { at: 1.777458995s, client: c2, count: { counter: k6 } }
  - { at: 1.791656092s, client: c1, increment: { counter: k8 } }
  - { at: 1.887607355s, client: c1, increment: { counter: k16 } }
  - { at: 1.938837494s, client: c2, count: { counter: k8 } }
  - { at: 1.966089527s, client: c2, increment: { counter: k1 } }
  - { at: 2.068904551s, client: c1, increment: { counter: k4 } }
  - { at: 2.120729198s, client: c2, increment: { counter: k4 } }
  - { at: 2.148673588s, client: c1, increment: { counter: k9 } }
  - { at: 2.196169707s, client: c1, increment: { counter: k11 } }
  - { at: 2.231515994s, client: c1, increment: { counter: k8 } }
  - { at: 2.559095177s, client: c1, increment: { counter: k3 } }
  - { at: 2.562052325s, client: c2, count: { counter: k6 } }
  - { at: 2.898942528s, client: c1, increment: { counter: k1 } }
  - { at: 2.975156801s, client: c1, increment: { counter: k2 } }
  - { at: 2.985029255s, client: c2, increment: { counter: k8 } }
  - { at: 3.021496787s, client: c1, increment: { counter: k7 } }
  - { at: 3.2488786s, client: c2, count: { counter: k4 } }
  - { at: 3.594671889s, client: c1, increment: { counter: k3 } }
  - { at: 3.732566487s, client: c1, count: { counter: k7 } }
  - { at: 3.81010825s, client: c2, count: { counter: k11 } }
  - { at: 3.858552368s, client: c1, increment: { counter: k11 } }
  - { at: 4.174524877s, client: c2, increment: { counter: k5 } }
  - { at: 4.22275635s, client: c1, increment: { counter: k11 } }
  - { at: 4.334545383s, client: c1, count: { counter: k6 } }
  - { at: 4.497931261s, client: c2, increment: { counter: k10 } }
  - { at: 4.572210869s, client: c1, count: { counter: k1 } }
  - { at: 4.614431695s, client: c1, count: { counter: k13 } }
  - { at: 4.661068821s, client: c1, increment: { counter: k15 } }
  - { at: 4.714099225s, client: c1, increment: { counter: k13 } }
  - { at: 4.738177121s, client: c1, count: { counter: k4 } }
  - { at: 4.953162674s, client: c1, count: { counter: k16 } }
  - { at: 4.957154472s, client: c1, increment: { counter: k13 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [linearizable, counter]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
