# yaml-language-server: $schema=../../scenario.schema.json
name: saga-orchestrator-dies
about: The orchestrator crashes with several orders in progress. After its restart it resumes each where it stopped, and no step takes effect twice.
seed: 1
duration: 20s
system: { protocol: saga, nodes: 5 }
# On this network an order takes over 100 ms, so orders overlap.
network: { latency: 10ms }
workload: { service: orders, clients: 20, rate: 50/s, open: unlimited, timeout: 10s, keys: { count: 100 } }
faults:
  # A service has just executed a step, and the orchestrator never gets its response.
  - { on: { fact: CarriedOut, nth: 1200 }, for: 3s, crash: { target: orchestrator } }
checks:
  - saga
  # Orders wait for the restart, and none is given up.
  - { latency: { max: "> 3s" } }
  - { outcomes: { timedOut: "<= 0" } }
expect: pass
