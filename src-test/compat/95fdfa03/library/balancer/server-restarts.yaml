# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-server-restarts
about: The machine of one of five servers is down and silent for five seconds, with no health checks. Its unanswered requests stay active, so least-requests avoids it.
seed: 1
duration: 12s
system: { protocol: balancer, nodes: 5, config: { policy: least-requests, recoverWithin: 2s } }
network: { latency: 100us }
workload: { clients: 4, rate: 250/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 4s, for: 5s, crash: { target: s1 } }
checks: [balancer, { availability: { atLeast: 99% } }]
expect: pass
