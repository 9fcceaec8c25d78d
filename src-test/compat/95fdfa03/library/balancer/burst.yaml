# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-burst
about: For one second, ten servers with short queues run at 100% load. The more evenly requests are spread, the fewer are rejected.
seed: 1
duration: 5s
system: { protocol: balancer, nodes: 10, config: { policy: least-requests, queue: 3 } }
network: { latency: 100us }
workload:
  clients: 4
  arrivals:
    curve:
      - { at: 0s, rate: 200/s }
      - { at: 2s, rate: 200/s }
      - { at: 2100ms, rate: 1000/s }
      - { at: 3100ms, rate: 1000/s }
      - { at: 3200ms, rate: 200/s }
  work: { exponential: { mean: 10ms } }
  timeout: 10s
checks: [balancer, { availability: { atLeast: 94% } }]
expect: pass
