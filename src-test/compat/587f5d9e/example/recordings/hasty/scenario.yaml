name: hasty
about: A primary that does not wait for its mirrors is caught.
recorded: { version: 0.1.0+587f5d9, fingerprint: 2ab1ecd2c6e8ba3d }
seed: 1
duration: 3s
system: { protocol: mirror, nodes: 3, spares: 0, config: { retry: 50ms }, flaw: M01 }
network: { latency: 1ms..10ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: register
  clients: 3
  rate: 100/s
  keys: { count: 16, distribution: uniform }
  mix: { cas: 10%, read: 60%, write: 30% }
  timeout: 500ms
operations:
  - { at: 3.766393ms, client: c2, write: { value: c2-1 } }
  - { at: 5.088421ms, client: c1, read: {} }
checks: [linearizable, mirror]
expect: { violation: mirror/acknowledged-is-mirrored }
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
