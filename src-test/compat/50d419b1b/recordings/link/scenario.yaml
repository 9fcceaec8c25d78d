name: link
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 9619b347508229ce, generated: true }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: link
  nodes: 2
  spares: 0
  config:
    scheme: selective-repeat
    sequenceBits: 16
    frameTime: 1ms
    timeout: 50ms
    ordered: false
    frameLifetime: 1s
    checksum: crc32c
    modulus: 251
    bitErrors: 2
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: link
  clients: 2
  open: unlimited
  rate: 10/s
  keys: { count: 16, distribution: uniform }
  mix: { send: 100% }
  timeout: 1s
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [link]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
