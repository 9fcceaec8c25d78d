name: balancer
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: f30d82e691f7d6f8, generated: true }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: balancer
  nodes: { servers: 3, balancers: 1 }
  spares: 0
  config:
    policy: round-robin
    weights: {}
    choices: 2
    activeRequestBias: 1.0
    decay: 10s
    failurePenalty: 0s
    reportPeriod: 1s
    reportDelay: 0s
    reportMetric: requests
    reportChoices: unlimited
    workers: 1
    queue: unlimited
    queuePolicy: reject
    speeds: {}
    coldStart: 0s
    coldSpeed: 10%
    errors: {}
    errorTime: 1ms
    hashing: false
    health: false
    routing: false
    clients: false
    balancers: false
    shedding: false
    cache: false
    bytes: false
    probeErrors: {}
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: requests
  clients: 2
  open: unlimited
  rate: 10/s
  work: { exponential: { mean: 10ms } }
  keys: { count: 16, distribution: uniform }
  mix: { background: 0%, critical: 0%, lookup: 0%, request: 100% }
  timeout: 1s
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: s1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: s2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: s2, factor: 5x, by: 0s } }
checks: [balancer]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
