# yaml-language-server: $schema=../../scenario.schema.json
name: services-flaw-k01-terminating-endpoint
about: A terminating pod stays among the endpoints, and gets new requests until it exits.
seed: 1
duration: 60s
system:
  protocol: services
  nodes: 2
  flaw: K01
  config:
    services:
      api: { replicas: 2, preStop: 20s }
workload: { clients: 1, rate: 5/s, timeout: 1s }
faults:
  - { at: 5s, rollout: { target: api } }
expect: { violation: services/no-traffic-after-removal }
