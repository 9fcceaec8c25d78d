# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-priority-failover
about: Four servers are active and four are standbys. The standbys get no requests with one server down, 30% with two down, and all with four down.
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
checks:
  - balancer
  - { availability: { atLeast: 90% } }
  - { outcomes: { timedOut: ">= 2.5%" } } # until they are detected; half as many if all eight shared the load
expect: pass
