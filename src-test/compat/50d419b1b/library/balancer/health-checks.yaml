# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-health-checks
about: One of five servers is down for six seconds. Round robin would send it every fifth request, but health checks remove it within 700ms.
seed: 1
duration: 12s
system:
  protocol: balancer
  nodes: 5
  config:
    health: { check: { interval: 250ms, timeout: 100ms } }
network: { latency: 100us }
workload: { clients: 4, rate: 250/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 3s, for: 6s, crash: { target: s1 } }
checks:
  - balancer
  - { availability: { atLeast: 98.5% } }
  - { timeToDetect: "< 750ms" }
expect: pass
