name: generals
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 28f31ffb5c495779, generated: true }
semantics: 8
seed: 1
duration: 5s
system: { protocol: generals, nodes: 4, spares: 0, config: { algorithm: oral, maxTraitors: 1, round: 100ms } }
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: agreement
  clients: 2
  open: unlimited
  rate: 5/s
  keys: { count: 16, distribution: uniform }
  mix: { attack: 60%, retreat: 40% }
  timeout: 5s
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n1, factor: 5x, by: 0s } }
checks: [generals]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
