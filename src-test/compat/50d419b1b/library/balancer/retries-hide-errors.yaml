# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retries-hide-errors
about: One of five servers returns only errors. Retries go to another server, so no client notices.
seed: 1
duration: 10s
system:
  protocol: balancer
  nodes: 5
  config:
    errors: { s1: 100% }
    balancers: { retries: { attempts: 2, on: [error] } }
network: { latency: 100us }
workload: { clients: 4, rate: 200/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
checks:
  - balancer
  - { availability: { atLeast: 100% } }
  - { facts: { Repeated: ">= 1" } } # there were errors to hide
expect: pass
