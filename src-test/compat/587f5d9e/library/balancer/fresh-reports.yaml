# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-fresh-reports
about: Eight clients balance long requests by themselves. Servers report five times in a service time, which tells more than a client can count.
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
checks: [balancer, { latency: { mean: "< 3s" } }]
expect: pass
