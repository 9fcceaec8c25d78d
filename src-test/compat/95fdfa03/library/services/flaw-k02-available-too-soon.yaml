# yaml-language-server: $schema=../../scenario.schema.json
name: services-flaw-k02-available-too-soon
about: A rolling update counts pods that are still starting as available, and stops too many old ones.
seed: 1
duration: 30s
system:
  protocol: services
  nodes: 2
  flaw: K02
  config:
    services:
      api: { replicas: 4, startupTime: 10s, readinessProbe: {} }
workload: { clients: 1, rate: 5/s, timeout: 1s }
faults:
  - { at: 5s, rollout: { target: api } }
expect: { violation: services/rollout-bounds }
