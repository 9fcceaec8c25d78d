# yaml-language-server: $schema=../../scenario.schema.json
name: saga-slow-payment
about: A payment takes 300 ms, and sometimes seconds. Use this scenario to compare a saga with two-phase commit, which holds its locks meanwhile.
seed: 1
duration: 30s
system:
  protocol: saga
  nodes: 5
  config:
    initialBalance: 100000
    steps:
      - { do: create-order, undo: cancel-order, at: orders, take: 1 slot }
      - do: charge
        undo: refund
        at: payment
        take: 30 money
        of: customer
        duration: { lognormal: { median: 300ms, p99: 4s } }
        within: 2s
      - { do: reserve, undo: release, at: stock, take: 1 unit, refuses: 2% }
      - { do: ship, at: shipping, pivot: true }
workload: { service: orders, clients: 10, rate: 20/s, open: unlimited, timeout: 10s, keys: { count: 1000 } }
checks:
  - saga
  - { figure: { halfDone: "<= 0" } }
  # Some payments outlast their timeout.
  - { outcomes: { timedOut: ">= 1" } }
# This payment can be cancelled; saga/outside-payment has one that cannot.
diagnostics: { ignore: [workflow/timed-out-step] }
expect: pass
