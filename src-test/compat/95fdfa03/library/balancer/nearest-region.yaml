# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-nearest-region
about: Users in Europe are served locally. A peak spills over to the next region, as does all traffic while the European servers are down.
seed: 1
duration: 20s
system:
  protocol: balancer
  nodes: { servers: 9, balancers: 3 }
  config:
    policy: least-requests
    workers: 2
    health: { check: { interval: 500ms, timeout: 300ms } }
    routing: { nearestRegion: true, spillAt: 8 }
network:
  latency: 200us
  regions: { eu: [s1..s3, b1, c1..c4], us: [s4..s6, b2], asia: [s7..s9, b3] }
  matrix: { eu: { us: 80ms, asia: 170ms }, us: { asia: 150ms } } # synthetic
workload:
  clients: 4
  arrivals:
    curve: [{ at: 0s, rate: 150/s }, { at: 3s, rate: 150/s }, { at: 6s, rate: 480/s }, { at: 9s, rate: 150/s }]
  work: { lognormal: { median: 20ms, p99: 40ms } }
  timeout: 1s
faults:
  - { at: 13s, for: 3s, crash: { target: [s1, s2, s3] } }
checks: [balancer, { availability: { atLeast: 98% } }, { latency: { p95: "< 250ms" } }]
expect: pass
