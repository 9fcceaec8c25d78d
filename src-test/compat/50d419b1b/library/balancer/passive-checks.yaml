# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-passive-checks
about: Three of ten servers are killed behind a balancer with nginx's defaults. One failure marks each unavailable, and retries hide the failures from clients.
seed: 1
duration: 20s
system:
  protocol: balancer
  nodes: 10
  config:
    policy: weighted-round-robin
    health: { passive: { maxFails: 1, failTimeout: 10s } }
    balancers: { attemptTimeout: 500ms, retries: { attempts: 10, on: [refused, reset, timeout], backoff: 0s } }
network: { latency: 100us }
workload: { clients: 4, rate: 250/s, work: { exponential: { mean: 10ms } }, timeout: 1s }
faults:
  - { at: 2s, for: 12s, kill: { target: [s1, s2, s3] } }
checks:
  - balancer
  - { availability: { atLeast: 100% } }
  - { facts: { Repeated: "<= 20" } } # without passive checks, retries would hide hundreds of failures
expect: pass
