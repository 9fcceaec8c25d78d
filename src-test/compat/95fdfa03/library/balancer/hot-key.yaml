# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-hot-key
about: One of twenty keys gets 28% of the requests, more than one server can handle. Bounded loads pass the excess to the next servers on the ring.
seed: 1
duration: 8s
system:
  protocol: balancer
  nodes: 8
  config:
    policy: bounded-loads
    workers: 4
    cache: { size: 8, missPenalty: 50ms }
network: { latency: 100us }
workload: { clients: 4, rate: 400/s, mix: { lookup: 100% }, keys: { count: 20, distribution: zipf }, work: 40ms, timeout: 60s }
measure: { from: 2s }
checks: [balancer, { latency: { p99: "< 200ms" } }]
expect: pass
