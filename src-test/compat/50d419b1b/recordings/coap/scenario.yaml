name: coap
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 0af907d02438aed5, generated: true }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: coap
  nodes: 2
  spares: 0
  config:
    ACK_TIMEOUT: 2s
    ACK_RANDOM_FACTOR: 1.5
    MAX_RETRANSMIT: 4
    NSTART: 1
    MAX_LATENCY: 100s
    messageIdBits: 16
    deduplication: volatile
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: readings
  clients: 2
  open: unlimited
  rate: 5/s
  keys: { count: 16, distribution: uniform }
  mix: { post: 100% }
  timeout: 120s
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [coap]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
