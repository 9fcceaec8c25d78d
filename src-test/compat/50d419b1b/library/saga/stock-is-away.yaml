# yaml-language-server: $schema=../../scenario.schema.json
name: saga-stock-is-away
about: One service of a shop is down for three seconds. Use this scenario to compare the protocols that process orders.
seed: 1
duration: 20s
# With a stated balance, two-phase commit runs the same steps at the same services.
system: { protocol: saga, nodes: 5, config: { initialBalance: 100 } }
network: { latency: { lognormal: { median: 5ms, p99: 10ms } } }
workload: { service: orders, clients: 60, rate: 50/s, open: unlimited, timeout: 10s, keys: { count: 100 } }
faults:
  - { at: 8s, for: 3s, crash: { target: n4 } }
checks:
  - saga
  # Orders flow again once the service is back.
  - { timeToRecover: "< 4s" }
# The outage is the point, and the stock service rejects a step that arrives after its compensation.
diagnostics: { ignore: [faults/beyond-budget, workflow/timed-out-step] }
expect: pass
