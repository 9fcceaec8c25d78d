name: store
about: A register on one server, which crashes and comes back.
recorded: { version: 1.1.0+50d419b, fingerprint: 938591c775ccb5fe }
semantics: 8
seed: 1
duration: 1s
system: { protocol: store, nodes: 1, spares: 0, config: { retry: 100ms, compactEvery: 100 } }
network: { latency: 1ms..5ms, loss: 1%, duplicate: 1%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: register
  clients: 3
  rate: 20/s
  keys: { count: 16, distribution: uniform }
  mix: { cas: 10%, read: 60%, write: 30% }
  timeout: 1s
operations:
  - { at: 18.831967ms, client: c2, write: { value: c2-1 } }
  - { at: 25.442105ms, client: c1, read: {} }
  - { at: 68.182944ms, client: c3, read: {} }
  - { at: 176.674501ms, client: c2, read: {} }
  - { at: 305.158297ms, client: c1, read: {} }
  - { at: 351.508336ms, client: c1, read: {} }
  - { at: 452.280583ms, client: c2, write: { value: c2-3 } }
  - { at: 464.051643ms, client: c2, read: {} }
  - { at: 529.633822ms, client: c2, read: {} }
  - { at: 561.387911ms, client: c2, read: {} }
  - { at: 585.258823ms, client: c3, cas: { expected: none, value: c3-2 } }
  - { at: 690.044545ms, client: c1, write: { value: c1-4 } }
  - { at: 719.196574ms, client: c3, read: {} }
  - { at: 743.074347ms, client: c1, read: {} }
  - { at: 784.798718ms, client: c3, read: {} }
  - { at: 791.001779ms, client: c1, read: {} }
  - { at: 796.994524ms, client: c1, read: {} }
  - { at: 896.395647ms, client: c2, read: {} }
  - { at: 934.338916ms, client: c1, read: {} }
  - { at: 979.611792ms, client: c2, write: { value: c2-8 } }
  - { at: 983.728355ms, client: c2, write: { value: c2-9 } }
  - { at: 986.305594ms, client: c3, read: {} }
checks: [linearizable, store]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
