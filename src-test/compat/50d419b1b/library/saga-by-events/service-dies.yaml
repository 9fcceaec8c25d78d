# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-service-dies
about: The stock service crashes. Orders time out, but customers are refunded only after it restarts, because only it can confirm that nothing was reserved.
seed: 1
duration: 20s
system: { protocol: saga-by-events, nodes: 5 }
workload: { service: orders, clients: 20, rate: 50/s, keys: { count: 100 }, timeout: 8s }
faults:
  - { at: 5s, for: 5s, crash: { target: stock } }
checks:
  - saga-by-events
  - { gauge: { backlog: { lasts: "< 6s" } } }
  - { outcomes: { compensated: ">= 10" } }
  - { timeToRecover: "< 6s" }
# The outage is the point, and no step calls an outside provider.
diagnostics: { ignore: [faults/beyond-budget, workflow/timed-out-step] }
expect: pass
