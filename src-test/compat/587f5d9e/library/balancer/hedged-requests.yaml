# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-hedged-requests
about: Servers pause now and then. A second attempt after 30ms cuts the tail, at the price of a few requests executed twice.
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
checks: [balancer, { latency: { p99: "< 80ms" } }]
expect: pass
