name: store
about: A register on one server, which crashes and comes back.
semantics: 8
seed: 3
duration: 6.8s
system: { protocol: store, nodes: 1, spares: 0, config: { retry: 100ms, compactEvery: 100 } }
network:
  latency: { lognormal: { median: 890us, p99: 1.8ms } }
  loss: 2.5%
  duplicate: 0%
  corrupt: 1.6%
  fifo: true
  checksums: true
  tcp: false
disk: { sync: { exponential: { mean: 740us } }, damage: 0%, holes: false, checksums: true }
clocks: { drift: 2500ppm, offset: 490ms }
workload:
  service: register
  clients: 4
  rate: 110/s
  keys: { count: 8, distribution: uniform }
  mix: { cas: 11%, read: 44%, write: 45% }
  timeout: 150ms
faults:
  - { id: crash-targeted-1, at: 210ms, for: 140ms, crash: { target: n1 } }
  - { id: crash-targeted-2, at: 351.8ms, for: 300ms, crash: { target: n1 } }
  - { id: crash-targeted-3, at: 655.5ms, for: 110ms, crash: { target: n1 } }
  - { id: partition-targeted-4, at: 769.5ms, for: 570.000001ms, partition: [[c1, c2], [n1]] }
  - { id: partition-targeted-5, each: { message: Request, when: received, chance: 70%, after: 0s }, from: 1.3905s, until: 1.5105s, stability: 120ms, for: 240.000001ms, partition: [[c3, c4], [n1]] }
  - { id: disk-targeted-6, at: 1.4194s, for: 84ms, disk: { target: n1, sync: 450x } }
  - { id: crash-targeted-7, at: 1.7235s, for: 6.4ms, crash: { target: all } }
  - { id: crash-targeted-8, each: { disk: after-sync, chance: 70% }, from: 1.7235s, until: 1.8399s, stability: 116.4ms, for: 4ms, crash: { target: all } }
  - { id: crash-targeted-9, each: { disk: after-sync, chance: 70% }, from: 1.7299s, until: 1.8639s, stability: 134ms, for: 10ms, crash: { target: all } }
  - { id: disk-targeted-10, at: 1.7498s, for: 220ms, disk: { target: n1, sync: 78x } }
  - { id: crash-targeted-11, at: 1.9918s, for: 290ms, crash: { target: n1 } }
  - { id: disk-targeted-12, each: { fact: Durable, chance: 70%, after: 15ms }, from: 1.9918s, until: 2.4718s, stability: 480ms, for: 210ms, disk: { target: reporter, sync: 250x } }
  - { id: partition-targeted-13, at: 2.5888s, for: 470.000001ms, partition: [[c2, c3], [n1]] }
  - { id: disk-targeted-14, each: { message: Reply, when: sent, chance: 64%, after: 23ms }, from: 2.5888s, until: 3.2388s, stability: 650ms, for: 80ms, disk: { target: reporter, sync: 150x } }
  - { id: crash-targeted-15, each: { message: Reply, when: sent, chance: 70%, after: 15ms }, from: 3.1968s, until: 3.3768s, stability: 180ms, for: 1.9ms, crash: { target: all } }
  - { id: crash-targeted-16, at: 3.218456s, for: 66ms, crash: { target: n1 } }
  - { id: disk-targeted-17, at: 3.288456s, for: 130ms, disk: { target: n1, sync: 390x } }
  - { id: crash-targeted-18, each: { disk: after-sync, chance: 70% }, from: 3.538456s, until: 3.688456s, stability: 150ms, for: 76ms, crash: { target: reporter } }
  - { id: crash-targeted-19, each: { fact: Durable, chance: 70%, after: 36ms }, from: 3.558456s, until: 3.814456s, stability: 256ms, for: 10ms, crash: { target: all } }
  - { id: partition-targeted-20, at: 3.641222s, for: 310.000001ms, partition: [[c2, c3], [n1]] }
  - { id: crash-targeted-21, at: 4.022222s, for: 230ms, crash: { target: n1 } }
  - { id: partition-targeted-22, each: { message: Request, when: received, chance: 70%, after: 0s }, from: 4.022222s, until: 4.372222s, stability: 350ms, for: 120.000001ms, partition: [[c3, c4], [n1]] }
  - { id: crash-targeted-23, at: 4.321222s, for: 110ms, crash: { target: n1 } }
  - { id: crash-targeted-24, each: { message: Reply, when: sent, chance: 70%, after: 0s }, from: 4.452222s, until: 4.652222s, stability: 200ms, for: 260ms, crash: { target: reporter } }
  - { id: crash-targeted-25, each: { fact: Durable, chance: 70%, after: 0s }, from: 4.472222s, until: 4.882222s, stability: 410ms, for: 83ms, crash: { target: n1 } }
  - { id: crash-targeted-26, at: 4.780494s, for: 400us, crash: { target: all } }
  - { id: crash-targeted-27, at: 4.793894s, for: 52ms, crash: { target: n1 } }
  - { id: crash-targeted-28, each: { message: Request, when: received, chance: 70%, after: 0s }, from: 4.903894s, until: 5.103894s, stability: 200ms, for: 110ms, crash: { target: reporter } }
  - { id: partition-targeted-29, each: { fact: Durable, chance: 70%, after: 0s }, from: 5.12356s, until: 5.25356s, stability: 130ms, for: 240.000001ms, partition: [[c3, c4], [n1]] }
  - { id: crash-targeted-30, at: 5.42756s, for: 82ms, crash: { target: n1 } }
  - { id: crash-targeted-31, at: 5.51136s, for: 1.8ms, crash: { target: all } }
  - { id: crash-targeted-32, at: 5.53836s, for: 140ms, crash: { target: n1 } }
  - { id: crash-targeted-33, each: { message: Reply, when: sent, chance: 70%, after: 0s }, from: 5.71836s, until: 5.87836s, stability: 160ms, for: 100ms, crash: { target: n1 } }
  - { id: crash-targeted-34, each: { disk: after-sync, chance: 70% }, from: 5.73836s, until: 5.94836s, stability: 210ms, for: 210ms, crash: { target: n1 } }
  - { id: disk-targeted-35, at: 6.05116s, for: 290ms, disk: { target: n1, sync: 370x } }
  - { id: partition-targeted-36, at: 6.05686s, for: 230.000001ms, partition: [[c2, c3], [n1]] }
  - { id: crash-targeted-37, at: 6.45116s, for: 19ms, crash: { target: all } }
  - { id: disk-targeted-38, at: 6.50616s, for: 230ms, disk: { target: n1, sync: 190x } }
  - { id: crash-targeted-39, each: { fact: Durable, chance: 70%, after: 0s }, from: 6.50616s, until: 6.85616s, stability: 350ms, for: 13ms, crash: { target: all } }
  - { id: crash-targeted-40, each: { disk: after-sync, chance: 70% }, from: 6.78616s, until: 6.89616s, stability: 110ms, for: 100ms, crash: { target: n1 } }
  - { id: delay-targeted-41, random: 18/s, from: 210ms, stability: 0s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
checks: [linearizable, store]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
