# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-zone-dies-at-peak
about: One of three zones fails with its balancer and servers, at a peak of 60% load. Clients fail over to the other two, which run at 90%.
seed: 1
duration: 24s
system:
  protocol: balancer
  nodes: { servers: 12, balancers: 3 }
  config:
    policy: least-requests
    queue: 20
    health: { check: { interval: 500ms, timeout: 200ms } }
    routing: { zoneAware: true }
network:
  latency: 200us
  zones: { zone-a: [s1..s4, b1], zone-b: [s5..s8, b2], zone-c: [s9..s12, b3] }
  zoneRoundTrip: 2ms
workload:
  clients: 6
  arrivals:
    curve: [{ at: 0s, rate: 150/s }, { at: 6s, rate: 360/s }, { at: 20s, rate: 360/s }, { at: 24s, rate: 200/s }]
  work: { exponential: { mean: 20ms } }
  timeout: 1s
faults:
  - { at: 9s, for: 8s, crash: { target: zone-a } }
checks:
  - balancer
  - { availability: { atLeast: 97.5% } }
  - { latency: { p95: "< 400ms" } }
  - { outcomes: { timedOut: ">= 50" } } # the requests of zone-a, until its clients fail over
expect: pass
