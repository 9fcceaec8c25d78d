# yaml-language-server: $schema=../../scenario.schema.json
name: saga-by-events-calm
about: Four services process orders by choreography, without an orchestrator. Each receives the others' events through the broker and performs the next step.
seed: 1
duration: 30s
system: { protocol: saga-by-events, nodes: 5 }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { service: orders, clients: 10, rate: 50/s, keys: { count: 60 } }
checks: [saga-by-events, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 200ms" } }]
expect: pass
