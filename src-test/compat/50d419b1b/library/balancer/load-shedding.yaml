# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-load-shedding
about: Servers get 150% of their capacity. They shed background requests first and serve every critical one.
seed: 1
duration: 10s
system:
  protocol: balancer
  nodes: 3
  config:
    queue: 30
    shedding: { background: 2, normal: 15 }
network: { latency: 100us }
workload:
  clients: 4
  rate: 450/s
  mix: { critical: 20%, request: 35%, background: 45% }
  work: { exponential: { mean: 10ms } }
  timeout: 1s
checks:
  - balancer
  - { availability: { atLeast: 100%, of: critical } }
  - { latency: { p99: "< 250ms" } }
  - { outcomes: { failed: ">= 30%" } } # the load beyond the capacity
# The overload is the subject.
diagnostics: { ignore: [load/saturated] }
expect: pass
