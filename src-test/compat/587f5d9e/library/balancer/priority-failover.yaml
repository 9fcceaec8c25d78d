# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-priority-failover
about: Four servers work and four stand by. The standbys get nothing when one dies, 30% of the requests when two are dead, and all when all are.
seed: 1
duration: 20s
system:
  protocol: balancer
  nodes: 8
  config:
    health: { check: { interval: 250ms } }
    routing: { priorities: { s5..s8: 1 } }
network: { latency: 100us }
workload: { clients: 4, rate: 200/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 3s, for: 13s, crash: { target: s1 } }
  - { at: 7s, for: 9s, crash: { target: s2 } }
  - { at: 11s, for: 5s, crash: { target: [s3, s4] } }
checks: [balancer, { availability: { atLeast: 95% } }]
expect: pass
