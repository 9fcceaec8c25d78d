# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-burst
about: For a second, ten servers with short queues get as much as they can serve. The more evenly it is spread, the less is rejected.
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
