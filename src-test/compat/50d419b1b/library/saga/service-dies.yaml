# yaml-language-server: $schema=../../scenario.schema.json
name: saga-service-dies
about: The stock service crashes. Orders that wait for it time out, and are compensated once it restarts and reports what it has done.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, open: unlimited, timeout: 10s, keys: { count: 100 } }
faults:
  - { at: 5s, for: 5s, crash: { target: stock } }
checks:
  - saga
  - { gauge: { compensating: { lasts: "< 7s" } } }
  - { outcomes: { compensated: ">= 100" } }
  - { timeToRecover: "< 6s" }
# The outage is the point, and the stock service rejects a step that arrives after its compensation.
diagnostics: { ignore: [faults/beyond-budget, workflow/timed-out-step] }
expect: pass
