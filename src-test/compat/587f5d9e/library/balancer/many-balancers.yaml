# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-many-balancers
about: Ten balancers share fifty servers. Each sees a tenth of the requests, so its own counts say little; idle servers know better.
seed: 1
duration: 15s
system:
  protocol: balancer
  nodes: { servers: 50, balancers: 10 }
  config:
    policy: join-idle-queue
network: { latency: 100us }
workload: { clients: 10, rate: 300/s, work: { exponential: { mean: 100ms } }, timeout: 60s }
measure: { from: 3s }
checks: [balancer, { latency: { mean: "< 180ms" } }]
expect: pass
