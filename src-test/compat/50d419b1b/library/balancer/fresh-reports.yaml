# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-fresh-reports
about: Eight clients balance long requests themselves. Servers report their load five times per service time, which is more accurate than a client's own counts.
seed: 1
duration: 300s
system:
  protocol: balancer
  nodes: { servers: 5, balancers: 0 }
  config:
    policy: least-loaded
    reportPeriod: 200ms
network: { latency: 100us }
workload: { clients: 8, rate: 4/s, work: { exponential: { mean: 1s } }, timeout: 5m }
checks:
  - balancer
  - { latency: { mean: "< 2.5s" } } # least-requests, which uses the clients' own counts, needs 2.6s
expect: pass
