# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-lying-weights
about: The weights say that two servers of six are three times as fast as the others. They are not, and their queues grow without end.
seed: 1
duration: 15s
system:
  protocol: balancer
  nodes: 6
  config:
    policy: weighted-round-robin
    weights: { s1: 3, s2: 3 }
network: { latency: 100us }
workload: { clients: 4, rate: 200/s, work: { lognormal: { median: 20ms, p99: 40ms } }, timeout: 60s }
checks: [balancer, { latency: { p99: "< 500ms" } }]
expect: { violation: latency.p99 }
