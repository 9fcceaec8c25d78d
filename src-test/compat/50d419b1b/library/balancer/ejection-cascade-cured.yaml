# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-ejection-cascade-cured
about: The ejection cascade with Envoy's default limits. At most one server in ten is ejected, and the outage ends with its cause.
seed: 1
duration: 30s
system:
  protocol: balancer
  nodes: 10
  config:
    queue: 5
    recoverWithin: 10s
    health:
      outliers: { consecutiveErrors: 3, interval: 250ms, baseEjectionTime: 4s, maxShare: 10% }
      panicThreshold: 50%
network: { latency: 100us }
workload: { clients: 4, rate: 400/s, work: { lognormal: { median: 18ms, p99: 50ms } }, timeout: 500ms }
faults:
  - { at: 8s, for: 2s, crash: { target: [s1, s2, s3] } }
checks:
  - balancer
  - { timeToRecover: "< 8s" }
expect: pass
