# yaml-language-server: $schema=../../scenario.schema.json
name: saga-reconciliation
about: A job refunds late and duplicate payments every minute. No customer stays charged, but some are until the next job.
seed: 1
duration: 30s
system:
  protocol: saga
  nodes: 5
  config:
    initialBalance: 100000
    retry: 1s..1s
    attemptTimeout: 1s
    steps:
      - { do: create-order, undo: cancel-order, at: orders }
      - do: charge
        undo: refund
        at: payment
        take: 30 money
        of: customer
        duration: { lognormal: { median: 300ms, p99: 4s } }
        within: 2s
        cancellable: false
        idempotencyKey: false
        reconcileEvery: 1m
      - { do: reserve, undo: release, at: stock, take: 1 unit, refuses: 2% }
      - { do: ship, at: shipping, pivot: true }
workload: { service: orders, clients: 10, rate: 20/s, open: unlimited, timeout: 10s, keys: { count: 1000 } }
checks:
  - saga
  - { figure: { halfDone: "<= 0" } }
  - { figure: { duplicatesKept: "<= 0" } }
  - { figure: { refundDelay: "<= 1m" } }
  # Some payments are late or duplicate.
  - { facts: { UnmatchedEffect: ">= 1" } }
expect: pass
