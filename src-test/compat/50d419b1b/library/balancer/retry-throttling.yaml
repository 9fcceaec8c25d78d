# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-retry-throttling
about: Servers fail nine requests in ten, and both the clients and the balancer retry. Throttling reduces six attempts per request to one.
seed: 1
duration: 10s
system:
  protocol: balancer
  nodes: 2
  config:
    errors: { s1: 90%, s2: 90% }
    workers: 4
    clients: { retries: { attempts: 3 }, throttle: { maxTokens: 10, tokenRatio: 0.1 } }
    balancers: { retries: { attempts: 3 }, throttle: { maxTokens: 10, tokenRatio: 0.1 } }
network: { latency: 100us }
workload: { clients: 4, rate: 200/s, work: 5ms, timeout: 1s }
checks:
  - balancer
  - { outcomes: { failed: ">= 85%" } } # the errors reach the clients
  - { availability: { atLeast: 8% } }
  - { facts: { Repeated: "< 100" } } # retries on both hops, for 2000 requests
expect: pass
