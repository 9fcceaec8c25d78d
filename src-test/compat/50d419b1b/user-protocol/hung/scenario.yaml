name: hung
about: A register on one server, which crashes and comes back.
semantics: 8
seed: 1
duration: 10s
system: { protocol: store, nodes: 1, spares: 0, config: { retry: 100ms, compactEvery: 100 } }
network: { latency: 1ms..5ms, loss: 1%, duplicate: 1%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: register
  clients: 3
  rate: 50/s
  keys: { count: 16, distribution: uniform }
  mix: { cas: 10%, read: 60%, write: 30% }
  timeout: 1s
faults:
  - { id: crash-4s, at: 4s, for: 500ms, crash: { target: n1 } }
checks: [linearizable]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
