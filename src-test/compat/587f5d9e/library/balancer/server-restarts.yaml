# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-server-restarts
about: One server of five is down for five seconds, and nothing checks its health. Its unanswered requests keep a balancer that counts them away.
seed: 1
duration: 12s
system: { protocol: balancer, nodes: 5, config: { policy: least-requests, recoverWithin: 2s } }
network: { latency: 100us }
workload: { clients: 4, rate: 250/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 4s, for: 5s, crash: { target: s1 } }
checks: [balancer, { availability: { atLeast: 99% } }]
expect: pass
