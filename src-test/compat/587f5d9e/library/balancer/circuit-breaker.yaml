# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-circuit-breaker
about: All servers are ten times slower for six seconds. The breaker fails requests at once, so no backlog grows that would outlast the fault.
seed: 1
duration: 15s
system:
  protocol: balancer
  nodes: 3
  config:
    balancers: { attemptTimeout: 300ms, breaker: { window: 50, openFor: 1s } }
    recoverWithin: 2s
network: { latency: 100us }
workload: { clients: 4, rate: 220/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 3s, for: 6s, slow: { target: servers, factor: 10x } }
expect: pass
