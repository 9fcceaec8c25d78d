# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-server-killed
about: The process of one of five servers is down for five seconds. It refuses connections immediately, so it looks idle and least-requests prefers it.
seed: 1
duration: 12s
system: { protocol: balancer, nodes: 5, config: { policy: least-requests, recoverWithin: 2s } }
network: { latency: 100us }
workload: { clients: 4, rate: 250/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 4s, for: 5s, kill: { target: s1 } }
checks: [balancer, { availability: { atLeast: 90% } }]
expect: { violation: availability }
