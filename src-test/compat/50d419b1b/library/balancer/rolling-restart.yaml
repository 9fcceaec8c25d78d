# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-rolling-restart
about: Five servers are stopped and started in turn. Each finishes its requests and refuses new ones, which the balancer retries elsewhere.
seed: 1
duration: 12s
system:
  protocol: balancer
  nodes: 5
  config:
    health: { check: { interval: 250ms } }
    balancers: { retries: { attempts: 2, on: [refused, reset] } }
network: { latency: 100us }
workload: { clients: 4, rate: 250/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 1s, rollingRestart: { target: servers, down: 1s, every: 2s } }
checks:
  - balancer
  - { availability: { atLeast: 100% } }
  - { facts: { Repeated: ">= 5" } } # the refused requests
expect: pass
