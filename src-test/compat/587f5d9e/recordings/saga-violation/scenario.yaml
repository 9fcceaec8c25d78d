name: saga-flaw-t09-empty-undo
about: The request to charge is lost, and the order given up. The service gives money back that it never took.
recorded: { version: 0.1.0+587f5d9, fingerprint: 743d06cbe74b2ae2 }
seed: 1
duration: 2s
system:
  protocol: saga
  nodes: 5
  spares: 0
  config:
    services: [orders, payment, stock, shipping]
    steps:
      - { do: open, undo: cancel, at: orders }
      - { do: charge, undo: refund, at: payment, take: 2 money, of: customer }
      - { do: reserve, undo: release, at: stock, take: 1 piece, of: item }
      - { do: ship, at: shipping, pivot: true }
      - { do: close, at: orders }
    opening: 100
    isolation: [semantic-lock, commutative-update, re-read]
    patience: 100ms
    retry: 500ms
    attempts: 3
    clientRetry: 1s
  flaw: T09
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: orders
  clients: 1
  keys: { count: 16, distribution: uniform }
  mix: { order: 98%, resume: 2% }
  timeout: 1s
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { id: drop-0s, at: 0s, drop: { from: n1, to: n3, message: Do, count: 1 } }
checks: [saga]
expect: { violation: saga/exactly-once }
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
