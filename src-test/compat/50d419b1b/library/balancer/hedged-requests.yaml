# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-hedged-requests
about: Servers pause occasionally. A hedged attempt after 30ms cuts the tail latency, at the cost of executing a few requests twice.
seed: 1
duration: 10s
system:
  protocol: balancer
  nodes: 10
  config:
    balancers: { hedging: { after: 30ms } }
network: { latency: 100us }
workload: { clients: 4, rate: 400/s, work: 5ms..15ms, timeout: 2s }
faults:
  - { at: 2s, for: 800ms, pause: { target: s3 } }
  - { at: 5s, for: 800ms, pause: { target: s7 } }
  - { at: 8s, for: 800ms, pause: { target: s1 } }
checks:
  - balancer
  - { latency: { p99: "< 80ms" } }
  - { executedTwice: "<= 20" } # the cost, out of 4000 requests
expect: pass
