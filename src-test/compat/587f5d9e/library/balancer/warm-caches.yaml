# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-warm-caches
about: Each of five servers can cache a third of the keys. Four balancers hash alike without talking to each other, so nearly every request is a hit.
seed: 1
duration: 12s
system:
  protocol: balancer
  nodes: { servers: 5, balancers: 4 }
  config:
    policy: maglev
    workers: 4
    cache: { size: 100, missPenalty: 30ms }
network: { latency: 100us }
workload: { clients: 4, rate: 400/s, mix: { lookup: 100% }, keys: { count: 300 }, work: 5ms }
measure: { from: 5s }
checks: [balancer, { latency: { mean: "< 6ms" } }]
expect: pass
