# yaml-language-server: $schema=../../scenario.schema.json
name: services-flaw-k03-terminating-counted
about: A disruption budget counts a terminating pod as healthy, and lets a drain evict a second one.
seed: 1
duration: 30s
system:
  protocol: services
  nodes: 3
  flaw: K03
  config:
    services:
      api: { replicas: 3, preStop: 10s, disruptionBudget: { maxUnavailable: 1 } }
workload: { clients: 1, rate: 5/s, timeout: 1s }
faults:
  - { at: 5s, drain: { target: [h1, h2] } }
expect: { violation: services/disruption-budget }
