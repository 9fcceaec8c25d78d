# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-unequal-servers
about: Two of six servers are three times as fast as the others, and their weights match.
seed: 1
duration: 10s
system:
  protocol: balancer
  nodes: 6
  config:
    policy: weighted-round-robin
    weights: { s1: 3, s2: 3 }
    speeds: { s1: 3, s2: 3 }
network: { latency: 100us }
workload: { clients: 4, rate: 350/s, work: { lognormal: { median: 20ms, p99: 40ms } }, timeout: 60s }
checks: [balancer, { latency: { p99: "< 100ms" } }]
expect: pass
