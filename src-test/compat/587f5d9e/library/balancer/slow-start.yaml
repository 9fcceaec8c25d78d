# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-slow-start
about: A restarted server takes ten seconds to reach its speed. Slow start lets its share grow as slowly, so that round robin does not bury it.
seed: 1
duration: 26s
system:
  protocol: balancer
  nodes: 5
  config:
    coldStart: 10s
    health:
      check: { interval: 250ms }
      slowStart: { window: 10s }
network: { latency: 100us }
workload:
  clients: 4
  arrivals: { curve: [{ at: 0s, rate: 10/s }, { at: 10s, rate: 150/s }] }
  work: { lognormal: { median: 20ms, p99: 40ms } }
  timeout: 5s
faults:
  - { at: 12s, for: 1s, crash: { target: s1 } }
measure: { from: 13s }
checks: [balancer, { latency: { p99: "< 400ms" } }]
expect: pass
