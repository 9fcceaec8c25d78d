# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-one-slow-server
about: One of ten servers becomes twenty times slower. A latency-aware balancer soon avoids it.
seed: 1
duration: 15s
system: { protocol: balancer, nodes: 10, config: { policy: peak-ewma, workers: 4 } }
network: { latency: 100us }
workload: { clients: 4, rate: 200/s, work: { lognormal: { median: 20ms, p99: 40ms } }, timeout: 60s }
faults:
  - { at: 2s, slow: { target: s1, factor: 20x } }
measure: { from: 4s }
checks: [balancer, { latency: { p99: "< 100ms" } }]
expect: pass
