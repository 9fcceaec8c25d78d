# yaml-language-server: $schema=../../scenario.schema.json
name: services-flaw-k04-handled-twice
about: The network duplicates a request, and the pod handles both copies.
seed: 1
duration: 10s
system:
  protocol: services
  nodes: 1
  flaw: K04
  config:
    services:
      api: { replicas: 1 }
workload: { clients: 1, rate: 5/s, timeout: 1s }
faults:
  - { at: 1s, network: { duplicate: 50% } }
expect: { violation: services/requests-conserved }
