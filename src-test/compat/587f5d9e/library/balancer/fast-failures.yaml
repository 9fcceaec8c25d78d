# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-fast-failures
about: One server of ten answers with an error in 1ms, where work takes 20ms. It looks like the best, and gets far more than its tenth.
seed: 1
duration: 15s
system:
  protocol: balancer
  nodes: 10
  config:
    policy: peak-ewma
    errors: { s1: 100% }
    errorTime: 1ms
network: { latency: 100us }
workload: { clients: 4, rate: 300/s, work: { lognormal: { median: 20ms, p99: 40ms } }, timeout: 10s }
checks: [balancer, { availability: { atLeast: 88% } }]
expect: { violation: availability }
