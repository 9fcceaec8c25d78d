name: balancer
about: One server of five is down for six seconds. Round robin would send it every fifth request; probes take it out within 600ms.
recorded: { version: 0.1.0+587f5d9, fingerprint: 29682ab80950824a, generated: true }
seed: 1
duration: 4s
system:
  protocol: balancer
  nodes: { servers: 5, balancers: 1 }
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
    health:
      check: { interval: 250ms, timeout: 100ms, unhealthyThreshold: 2, healthyThreshold: 2 }
      outliers: false
      panicThreshold: 50%
      slowStart: false
      drain: false
    routing: false
    clients: false
    balancers: false
    shedding: false
    cache: false
    bytes: false
network: { latency: 100us, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: requests
  clients: 4
  open: unlimited
  rate: 20/s
  work: { exponential: { mean: 10ms } }
  keys: { count: 16, distribution: uniform }
  mix: { background: 0%, critical: 0%, lookup: 0%, request: 100% }
  timeout: 1s
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: s1 } }
checks: [balancer]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
